package io.highwater.outbox;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Holds the message that the current thread is handling. Messages that a handler appends to the [Outbox] inherit its
/// correlation id, and carry its id as their causation id.
public final class CurrentMessage {
    private static final ThreadLocal<@Nullable Envelope> CURRENT = new ThreadLocal<>();

    private CurrentMessage() {}

    /// Returns the message being handled, or empty outside a listener.
    public static Optional<Envelope> get() {
        return Optional.ofNullable(CURRENT.get());
    }

    /// Runs `work` with `message` as the current message.
    public static void during(Envelope message, Runnable work) {
        var outer = CURRENT.get();
        CURRENT.set(message);
        try {
            work.run();
        } finally {
            CURRENT.set(outer);
        }
    }
}
