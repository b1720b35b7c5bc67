package io.highwater.broker.log.journal;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/// The set of segments that a journal has entries for. It has its own lock, so that renaming any other file does not
/// wait for the journal's disk I/O.
///
/// Thread-safety: any thread.
final class JournaledNames {
    private final NavigableMap<Path, Laps> laps = new TreeMap<>();
    private long changes;

    private record Laps(long first, long last) {}

    /// Returns a counter that increases before each truncation, rename or deletion in the directory. A tail with an
    /// older count may be stale.
    synchronized long changes() {
        return changes;
    }

    /// Registers tails that are about to be written. Returns false if one of them may be stale.
    synchronized boolean add(List<Tail> tails, long lap) {
        for (var tail : tails) {
            if (tail.changes != changes) {
                return false;
            }
        }
        for (var tail : tails) {
            var known = laps.get(tail.file.path());
            if (known == null || known.last() < lap) {
                laps.put(tail.file.path(), new Laps(known == null ? lap : known.first(), lap));
            }
        }
        return true;
    }

    /// Records that a file or directory is about to change, and returns the affected segments that have entries.
    synchronized List<Path> changing(Path path) {
        changes++;
        if (laps.containsKey(path)) {
            return List.of(path);
        }
        // Segment names start with a digit, so a directory's segments are contiguous from this key on.
        return laps.tailMap(path.resolve("0")).keySet().stream()
                .takeWhile(segment -> segment.startsWith(path))
                .toList();
    }

    synchronized void revoked(List<Path> segments) {
        segments.forEach(laps::remove);
    }

    /// Returns the segments with entries in `lap` or an earlier lap.
    synchronized List<Path> upTo(long lap) {
        return laps.entrySet().stream()
                .filter(segment -> segment.getValue().first() <= lap)
                .map(Map.Entry::getKey)
                .toList();
    }

    synchronized void erased(long lap) {
        laps.values().removeIf(known -> known.last() <= lap);
        laps.replaceAll((_, known) -> new Laps(known.last(), known.last()));
    }
}
