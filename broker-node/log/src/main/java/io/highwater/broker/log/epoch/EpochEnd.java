package io.highwater.broker.log.epoch;

/// A leader epoch and its end offset.
///
/// @param epoch the largest known epoch that is not greater than the requested one, or [#UNDEFINED_EPOCH]
/// @param endOffset the offset after the last record of that epoch, or [#UNDEFINED_OFFSET]
public record EpochEnd(int epoch, long endOffset) {
    public static final int UNDEFINED_EPOCH = -1;
    public static final long UNDEFINED_OFFSET = -1;
    /// The result for an unknown epoch.
    public static final EpochEnd UNDEFINED = new EpochEnd(UNDEFINED_EPOCH, UNDEFINED_OFFSET);
}
