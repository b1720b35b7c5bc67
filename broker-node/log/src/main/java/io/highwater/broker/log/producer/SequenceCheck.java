package io.highwater.broker.log.producer;

/// The result of validating a batch's producer epoch and sequence numbers.
public enum SequenceCheck {
    /// The next batch of its producer, or the first one.
    NEXT,
    /// A retry of one of the last batches: answer with the original offset, append nothing.
    DUPLICATE,
    /// Batches are missing in between, or this one is older than what is remembered.
    OUT_OF_ORDER,
    /// The batch has an older epoch: a newer instance of the producer has written already.
    FENCED
}
