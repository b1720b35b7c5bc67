package io.highwater.broker.protocol;

/// One incarnation of a producer. A higher epoch of the same id fences all lower ones.
public record ProducerIdAndEpoch(long id, short epoch) {
    /// The value in requests and batches that have no producer id.
    public static final ProducerIdAndEpoch NONE = new ProducerIdAndEpoch(-1, (short) -1);
}
