package io.highwater.broker.core.replication;

import java.util.ArrayList;
import java.util.List;

/// An in-memory log that starts at offset 0. Each record is an epoch and a value.
final class ListLog implements ReplicaLog {
    private final List<Entry> entries = new ArrayList<>();
    /// Epoch that the leader has started but may not have written in yet, or -1.
    private int startedEpoch = -1;

    record Entry(int epoch, long value) {}

    ListLog(int... epochs) {
        for (int epoch : epochs) {
            append(epoch);
        }
    }

    void append(int epoch) {
        append(new Entry(epoch, 0));
    }

    void append(Entry entry) {
        entries.add(entry);
    }

    void startEpoch(int epoch) {
        startedEpoch = epoch;
    }

    void truncateTo(long offset) {
        if (offset < entries.size()) {
            entries.subList((int) offset, entries.size()).clear();
        }
    }

    List<Entry> from(long offset, int count) {
        return List.copyOf(entries.subList((int) offset, (int) Math.min(offset + count, entries.size())));
    }

    Entry get(long offset) {
        return entries.get((int) offset);
    }

    @Override
    public long logStartOffset() {
        return 0;
    }

    @Override
    public long nextOffset() {
        return entries.size();
    }

    @Override
    public int lastEpoch() {
        return entries.isEmpty() ? -1 : entries.getLast().epoch();
    }

    @Override
    public EpochEnd endOf(int epoch) {
        if (epoch >= Math.max(lastEpoch(), startedEpoch)) {
            return new EpochEnd(epoch, nextOffset());
        }
        int end = entries.size();
        while (end > 0 && entries.get(end - 1).epoch() > epoch) {
            end--;
        }
        return end == 0
                ? new EpochEnd(epoch, 0)
                : new EpochEnd(entries.get(end - 1).epoch(), end);
    }
}
