package io.highwater.broker.log.journal;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;

/// Schedules the fsync of journaled segment data in small steps. Journal commits queue behind pending disk writes, and
/// flushing a whole lap at once would delay them by tens of milliseconds.
///
/// This class only orders the work: a checkpoint fsyncs every segment, regardless of earlier steps.
///
/// Thread-safety: none; guarded by its [Journal].
final class WriteBehind {
    /// The size of one step. At half this size, the extra fsyncs cost as much as the shorter waits gain.
    private static final int STEP_BYTES = 1024 * 1024;

    private final Map<Path, Long> unforcedBytes = new HashMap<>();
    private final SequencedSet<Path> due = new LinkedHashSet<>();

    void committed(Path segment, long bytes) {
        if (unforcedBytes.merge(segment, bytes, Long::sum) >= STEP_BYTES) {
            due.add(segment);
        }
    }

    /// Removes and returns a segment with a full step of unflushed data, to be fsynced ahead of the checkpoint.
    Optional<Path> takeBusy() {
        if (due.isEmpty()) {
            return Optional.empty();
        }
        var segment = due.removeFirst();
        unforcedBytes.remove(segment);
        return Optional.of(segment);
    }

    /// Divides a checkpoint's segments into steps, and resets the byte counts.
    List<List<Path>> takeSteps(List<Path> segments) {
        var steps = new ArrayList<List<Path>>();
        long bytes = STEP_BYTES;
        for (var segment : segments) {
            if (bytes >= STEP_BYTES) {
                steps.add(new ArrayList<>());
                bytes = 0;
            }
            steps.getLast().add(segment);
            bytes += unforcedBytes.getOrDefault(segment, 0L);
        }
        unforcedBytes.clear();
        due.clear();
        return steps;
    }
}
