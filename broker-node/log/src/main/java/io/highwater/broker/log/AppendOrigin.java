package io.highwater.broker.log;

/// The source of an append, which determines the validation and whether the log assigns the offsets.
public enum AppendOrigin {
    /// A producer. The log validates the batch, checks its sequence numbers and assigns the offsets.
    CLIENT,
    /// A producer whose batch has passed [LogValidator]. The log checks sequence numbers and assigns the offsets.
    ADMITTED,
    /// A coordinator or the controller of this node. The log assigns the offsets, without validation.
    INTERNAL,
    /// The partition leader. The batches carry their offsets and epochs. Only their CRC and offset order are checked.
    REPLICATION
}
