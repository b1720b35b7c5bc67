package io.highwater.broker.log.producer;

/// The result of validating a batch's producer epoch and sequence numbers.
public enum SequenceCheck {
    /// The batch is the producer's next or first one.
    NEXT,
    /// The batch is a retry of a recent one. Respond with the original offset, and append nothing.
    DUPLICATE,
    /// There is a sequence gap, or the batch is older than the retained batches.
    OUT_OF_ORDER,
    /// The batch has an older producer epoch: a newer instance of the producer has already written.
    FENCED
}
