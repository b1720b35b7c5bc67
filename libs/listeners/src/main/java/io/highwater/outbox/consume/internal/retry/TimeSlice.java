package io.highwater.outbox.consume.internal.retry;

import java.util.List;
import java.util.OptionalLong;
import java.util.function.Supplier;

/// Shares a consumer's thread between one source of records and the sources of lower priority. A handler cannot be
/// interrupted at the end of a slice, so the other sources then get as much time as the slice actually took.
///
/// Thread-safety: none.
final class TimeSlice {
    private static final long LENGTH_MS = 50;

    private OptionalLong startMs = OptionalLong.empty();
    private long nextStartMs;

    /// Returns the source's next records, or none outside its slice. The previous records must be handled by now.
    <T> List<T> take(long nowMs, Supplier<List<T>> source) {
        var usedMs = nowMs - startMs.orElse(nowMs);
        List<T> records = nowMs >= nextStartMs && usedMs < LENGTH_MS ? source.get() : List.of();
        if (!records.isEmpty()) {
            startMs = OptionalLong.of(startMs.orElse(nowMs));
        } else if (startMs.isPresent()) {
            startMs = OptionalLong.empty();
            nextStartMs = nowMs + usedMs;
        }
        return records;
    }

    /// Lets the next slice start immediately, because the other sources have no records.
    void resume() {
        nextStartMs = 0;
    }
}
