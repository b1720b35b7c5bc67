package io.highwater.listeners.internal.retry;

import org.apache.kafka.clients.consumer.ConsumerRecord;

/// The reason why the records of a transaction have not taken effect.
@SuppressWarnings("serial")
public final class RecordFailure extends RuntimeException {
    private final Kind kind;

    /// What a failure says about the message, and about the servers that it needs.
    public enum Kind {
        /// A probe has shown that the listener's database or broker is down.
        OWN_OUTAGE,

        /// The same for one tenant. Its records wait, and those of others go on.
        TENANT_OUTAGE,
        /// A replay clears the listener's read model. The records wait as in an outage, and are dropped if it succeeds.
        RESET,

        /// Another server is down, as the application's `outage-exceptions` or a schema registry's client say.
        OUTAGE,

        /// The exception is typical of a server that is down, but one message can also cause it.
        LIKELY_OUTAGE,

        /// The servers are up, so the failure uses up an attempt.
        DEFECT
    }

    public RecordFailure(Kind kind, Throwable cause) {
        super(String.valueOf(cause.getMessage()), cause);
        this.kind = kind;
    }

    /// Formats a record's position as `topic-partition@offset`.
    public static String position(ConsumerRecord<?, ?> message) {
        return message.topic() + "-" + message.partition() + "@" + message.offset();
    }

    public Kind kind() {
        return kind;
    }

    /// Whether the failure is the same for all records of the tenant, so that it says nothing about one.
    public boolean concernsAll() {
        return kind == Kind.OWN_OUTAGE || kind == Kind.TENANT_OUTAGE || kind == Kind.RESET;
    }

    public boolean isOutage() {
        return kind != Kind.DEFECT;
    }
}
