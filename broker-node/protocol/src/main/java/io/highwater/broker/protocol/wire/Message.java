package io.highwater.broker.protocol.wire;

/// A Kafka protocol message: a request, a response, a header, or a metadata or coordinator record. Implementations are
/// generated from specifications; each also has a `static read(MessageReader, short)`.
public interface Message {
    /// Appends the body in the given version.
    ///
    /// @throws UnsupportedFieldException when a field is set that this version cannot carry and that may not be
    ///                                   dropped
    void write(MessageWriter out, short version);
}
