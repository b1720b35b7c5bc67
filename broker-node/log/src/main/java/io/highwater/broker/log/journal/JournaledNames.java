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

    /// Rises whenever a file of the directory is about to be cut, renamed or deleted. A tail from before may be of that
    /// file.
    synchronized long changes() {
        return changes;
    }

    /// Notes tails that are about to be written; or returns false if one may be out of date.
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

    /// A file or folder is about to change. Returns the segments with entries that this concerns.
    synchronized List<Path> changing(Path path) {
        changes++;
        if (laps.containsKey(path)) {
            return List.of(path);
        }
        // The name of a segment begins with a digit, so the segments of a folder follow each other from here.
        return laps.tailMap(path.resolve("0")).keySet().stream()
                .takeWhile(segment -> segment.startsWith(path))
                .toList();
    }

    synchronized void revoked(List<Path> segments) {
        segments.forEach(laps::remove);
    }

    /// The segments with entries in this lap or an earlier one.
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
