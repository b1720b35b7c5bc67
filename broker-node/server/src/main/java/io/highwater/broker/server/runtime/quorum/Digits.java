package io.highwater.broker.server.runtime.quorum;

/// Formats numbers with leading zeros, for file names and contents.
///
/// Every start needs some. A `Formatter` would first load the locale's symbols, which takes longer than reading the
/// metadata of a thousand partitions.
final class Digits {
    private Digits() {}

    /// Pads a non-negative number to at least `count` digits.
    static String of(long number, int count) {
        String digits = Long.toString(number);
        return "0".repeat(Math.max(0, count - digits.length())) + digits;
    }
}
