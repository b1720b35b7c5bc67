package io.highwater.runner.log;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// Sorts lines that are read from several files, round after round. A cause may be written just after its file was
/// read, and its effect just before the next file is. So each line waits for one more round, and never longer,
/// whatever the clock does.
///
/// Thread-safety: none.
public final class LineSorter {
    private List<Line> waiting = List.of();

    /// Takes the lines of a round, and returns those that are due. Lines of the same time keep their order.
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
