package io.highwater.router.internal;

/// Thrown for an outbox row that can never be sent. The message is for operators, and omits key and payload.
public final class MalformedRowException extends Exception {
    private final boolean isAboutTopic;

    MalformedRowException(String detail) {
        this(detail, false);
    }

    MalformedRowException(String detail, boolean isAboutTopic) {
        super(detail, null, false, false);
        this.isAboutTopic = isAboutTopic;
    }

    /// Whether the row names a topic that is illegal or internal.
    public boolean isAboutTopic() {
        return isAboutTopic;
    }
}
