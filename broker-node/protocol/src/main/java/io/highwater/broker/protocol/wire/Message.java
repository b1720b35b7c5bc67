package io.highwater.broker.protocol.wire;

/// A Kafka protocol message: a request, a response, a header, or a metadata or coordinator record. Implementations are
/// generated from specifications; each also has a `static read(MessageReader, short)`.
public interface Message {
    /// Writes the message body in the given version.
    ///
    /// @throws UnsupportedFieldException if a field is set that this version lacks and that is not ignorable
    void write(MessageWriter out, short version);
}
