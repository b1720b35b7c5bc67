package io.highwater.testkit;

/// Converts between message classes and the values of records; see [EmbeddedBroker#usePayloadFormat].
public interface PayloadFormat {
    /// Serializes a message to a record value.
    byte[] write(Object payload);

    /// Deserializes a record value. May throw any unchecked exception if the value does not fit the class.
    <T> T read(byte[] value, Class<T> type);
}
