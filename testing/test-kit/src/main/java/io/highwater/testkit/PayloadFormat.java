package io.highwater.testkit;

/// Converts between message classes and the values of records; see [EmbeddedBroker#usePayloadFormat].
public interface PayloadFormat {
    /// The value for a message.
    byte[] write(Object payload);

    /// The message in a value. Throws any unchecked exception if it does not fit the class.
    <T> T read(byte[] value, Class<T> type);
}
