package io.highwater.runner.log;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// Sorts lines that are polled from several files. A cause may be logged just after its file was read, and its effect
/// just before the next file is read. Each line is therefore held back for at most one poll, regardless of the clock.
///
/// Thread-safety: none.
public final class LineSorter {
    private List<Line> waiting = List.of();

    /// Accepts the lines of one poll, and returns those that are due. Lines with equal timestamps keep their order.
    public List<Line> next(List<Line> read) {
        Instant limit =
                waiting.stream().map(Line::time).max(Comparator.naturalOrder()).orElse(Instant.MIN);
        var due = new ArrayList<>(waiting);
        var later = new ArrayList<Line>();
        read.forEach(line -> (line.time().isAfter(limit) ? later : due).add(line));
        waiting = later;
        due.sort(Comparator.comparing(Line::time));
        return due;
    }
}
