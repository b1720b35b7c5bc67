package io.highwater.broker.core.share;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A share group member's acknowledgement of a range of offsets.
///
/// @param lastOffset the last offset, inclusive
/// @param types the acknowledgement types (the constants of this class): one for all offsets, or one per offset
public record Acknowledgement(long firstOffset, long lastOffset, List<Byte> types) {
    /// The acknowledgement type for an offset without a record.
    public static final byte GAP = 0;

    public static final byte ACCEPT = 1;
    public static final byte RELEASE = 2;
    public static final byte REJECT = 3;
    /// The acknowledgement type that renews the acquisition lock (KIP-1222).
    public static final byte RENEW = 4;

    /// Whether one partition's acknowledgements ascend, do not overlap and have known types.
    public static boolean areWellFormed(List<Acknowledgement> all, boolean mayRenew) {
        long before = -1;
        for (var one : all) {
            var isCounted = one.types.size() == 1 || one.types.size() - 1 == one.lastOffset - one.firstOffset;
            var areKnown = one.types.stream().allMatch(type -> type >= GAP && type <= (mayRenew ? RENEW : REJECT));
            if (one.firstOffset <= before || one.lastOffset < one.firstOffset || !isCounted || !areKnown) {
                return false;
            }
            before = one.lastOffset;
        }
        return true;
    }

    /// Splits this acknowledgement into acknowledgements with a single type each.
    Stream<Acknowledgement> split() {
        return types.size() == 1
                ? Stream.of(this)
                : IntStream.range(0, types.size())
                        .mapToObj(i -> new Acknowledgement(firstOffset + i, firstOffset + i, List.of(types.get(i))));
    }
}
