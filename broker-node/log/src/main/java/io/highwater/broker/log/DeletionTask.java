package io.highwater.broker.log;

import io.highwater.broker.log.store.Disk;
import java.nio.file.Path;
import java.util.List;

/// Deletes files that were removed from a log, after a delay because readers may still use them. Blocking; runs on any
/// thread. If the process exits first, the next startup deletes them.
///
/// @param files the files, which are already renamed
/// @param delayMs how long to wait before running the task
public record DeletionTask(Disk disk, List<Path> files, long delayMs) implements Runnable {
    public DeletionTask {
        files = List.copyOf(files);
    }

    public boolean isEmpty() {
        return files.isEmpty();
    }

    @Override
    public void run() {
        files.forEach(disk::delete);
    }
}
