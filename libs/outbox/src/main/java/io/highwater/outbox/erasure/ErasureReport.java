package io.highwater.outbox.erasure;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The result of an [Erasure]. It holds none of the keys.
///
/// @param erased how many items of each kind were erased, such as `sagas` and `outbox rows`
/// @param remaining the places that may still hold the data
/// @param isComplete false if the erasure must be repeated, because the relay or the broker has held it up
public record ErasureReport(Map<String, Integer> erased, List<Remainder> remaining, boolean isComplete) {
    /// @param until when the place deletes the data by itself at the latest; null if it never does, or that is unknown
    /// @param remedy what removes the data
    public record Remainder(String place, @Nullable Instant until, String remedy) {}
}
