package io.highwater.broker.server.config;

/// The encryption and authentication that a listener requires of its clients.
public enum SecurityProtocol {
    PLAINTEXT,
    SSL,
    SASL_PLAINTEXT,
    SASL_SSL;

    public boolean usesTls() {
        return this == SSL || this == SASL_SSL;
    }

    public boolean usesSasl() {
        return this == SASL_PLAINTEXT || this == SASL_SSL;
    }

    /// Returns the id of this security protocol in the Kafka wire protocol.
    @SuppressWarnings("EnumOrdinal")
    public short id() {
        return (short) ordinal();
    }
}
