package io.highwater.broker.core.share;

import io.highwater.broker.core.share.state.StateBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// The records from the oldest unfinished one up to the newest delivered one, as runs of offsets with the same
/// [InFlightState]. Tracks the changes since the state was last stored. Ranges exclude their end.
final class InFlightWindow {
    private final NavigableMap<Long, Run> runs = new TreeMap<>();
    private long start;
    private long end;
    private long finished;
    private long changedFrom = Long.MAX_VALUE;
    private long changedTo;

    record Run(long from, long to, InFlightState delivery) {
        long size() {
            return to - from;
        }
    }

    InFlightWindow(long start) {
        this.start = start;
        this.end = start;
    }

    long start() {
        return start;
    }

    long end() {
        return end;
    }

    /// Returns the number of finished offsets in the window.
    long finished() {
        return finished;
    }

    Stream<Run> runs() {
        return runs.values().stream();
    }

    /// Returns copies of the runs, clipped to a range. Offsets past the end are new; those before the start are
    /// omitted.
    List<Run> slice(long from, long to) {
        var slice = new ArrayList<Run>();
        var offset = Math.max(from, start);
        while (offset < to) {
            var run = at(offset);
            slice.add(new Run(offset, Math.min(run.to, to), run.delivery));
            offset = run.to;
        }
        return slice;
    }

    private Run at(long offset) {
        return offset < end
                ? Objects.requireNonNull(runs.floorEntry(offset)).getValue()
                : new Run(end, Long.MAX_VALUE, InFlightState.NEW);
    }

    /// Applies a state transition to each run in a range.
    void update(long from, long to, UnaryOperator<InFlightState> step) {
        for (var run : slice(from, to)) {
            var next = step.apply(run.delivery);
            if (!next.equals(run.delivery)) {
                replace(run, next);
            }
        }
        while (start < end && at(start).delivery.isFinished()) {
            var first = at(start);
            runs.remove(start);
            finished -= first.size();
            start = first.to;
        }
    }

    private void replace(Run part, InFlightState next) {
        var whole = at(part.from);
        put(whole.from, part.from, whole.delivery);
        put(part.from, part.to, next);
        put(part.to, Math.min(whole.to, end), whole.delivery);
        end = Math.max(end, part.to);
        join(part.to);
        join(part.from);
        finished += (next.isFinished() ? part.size() : 0) - (part.delivery.isFinished() ? part.size() : 0);
        if (!next.stored(part.from, part.to).equals(part.delivery.stored(part.from, part.to))) {
            markChanged(part.from, part.to);
        }
    }

    private void put(long from, long to, InFlightState delivery) {
        if (from < to) {
            runs.put(from, new Run(from, to, delivery));
        }
    }

    /// Merges the two runs that meet at an offset, if they have the same state.
    private void join(long offset) {
        var after = runs.get(offset);
        if (after != null && offset > start && at(offset - 1).delivery.equals(after.delivery)) {
            runs.remove(offset);
            put(at(offset - 1).from, after.to, after.delivery);
        }
    }

    // ---- change tracking

    void markChanged(long from, long to) {
        changedFrom = Math.min(changedFrom, from);
        changedTo = Math.max(changedTo, to);
    }

    boolean hasChanged() {
        return changedFrom <= changedTo;
    }

    List<StateBatch> takeChanges() {
        var batches = new ArrayList<StateBatch>();
        slice(changedFrom, changedTo).stream()
                .map(run -> run.delivery.stored(run.from, run.to - 1))
                .filter(batch -> batch.state() != StateBatch.AVAILABLE || batch.deliveryCount() > 0)
                .forEachOrdered(batch -> batch.addTo(batches));
        changedFrom = Long.MAX_VALUE;
        changedTo = 0;
        return batches;
    }
}
