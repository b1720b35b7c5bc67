package io.highwater.broker.log.journal;

import io.highwater.broker.log.store.Disk;
import io.highwater.broker.log.store.LogFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ObjLongConsumer;

/// Copies what a journal has left back into the segments, and removes the journal. After a crash in between, the next
/// start does it again.
///
/// Blocking. One instance runs once.
final class Replay implements AutoCloseable {
    private final Disk disk;
    private final Path directory;
    private final Frame frame = new Frame();
    private final List<Lap> laps = new ArrayList<>();
    /// By name, the number of the last entry that revokes it.
    private final Map<String, Long> revoked = new HashMap<>();

    private final Map<String, Optional<LogFile>> segments = new LinkedHashMap<>();

    private record Lap(LogFile file, Frame.Stamp stamp) {}

    private Replay(Disk disk, Path directory) {
        this.disk = disk;
        this.directory = directory;
    }

    static void run(Disk disk, Path directory, JournalSettings.Parallel forces) {
        var files = JournalFile.paths(directory).stream().filter(disk::exists).toList();
        if (!files.isEmpty()) {
            try (var replay = new Replay(disk, directory)) {
                files.forEach(replay::open);
                replay.restore(forces);
            }
        }
    }

    private void open(Path path) {
        var file = disk.open(path);
        frame.read(file, 0).ifPresentOrElse(stamp -> laps.add(new Lap(file, stamp)), file::close);
    }

    private void restore(JournalSettings.Parallel forces) {
        laps.sort(Comparator.comparingLong(lap -> lap.stamp().lap()));
        forEachEntry((entry, number) -> {
            if (entry.revokes()) {
                revoked.put(entry.name(), number);
            }
        });
        forEachEntry((entry, number) -> {
            if (number > revoked.getOrDefault(entry.name(), -1L)) {
                segments.computeIfAbsent(entry.name(), this::segment).ifPresent(segment -> copy(entry, segment));
            }
        });
        forces.forEach(openSegments(), LogFile::force);
        // The older lap goes first, because the newer one may revoke its entries.
        for (var lap : laps) {
            disk.delete(lap.file().path());
            disk.forceDirectory(directory);
        }
        JournalFile.paths(directory).forEach(disk::delete);
    }

    private void forEachEntry(ObjLongConsumer<Frame.Entry> visitor) {
        var number = 0L;
        for (var lap : laps) {
            var ours = Optional.of(lap.stamp());
            for (var position = 0L; frame.read(lap.file(), position).equals(ours); position += frame.size()) {
                for (var entry : frame.entries()) {
                    visitor.accept(entry, number++);
                }
            }
        }
    }

    /// Empty when an operator has removed it.
    private Optional<LogFile> segment(String name) {
        var path = directory.resolve(name);
        return disk.exists(path) ? Optional.of(disk.open(path)) : Optional.empty();
    }

    /// Everything before an entry was durable. If it is not there, the segment was cut by hand, and gets no hole.
    private static void copy(Frame.Entry entry, LogFile segment) {
        if (entry.position() <= segment.size()) {
            segment.write(entry.bytes(), entry.position());
        }
    }

    private List<LogFile> openSegments() {
        return segments.values().stream().flatMap(Optional::stream).toList();
    }

    @Override
    public void close() {
        openSegments().forEach(LogFile::close);
        laps.forEach(lap -> lap.file().close());
    }
}
