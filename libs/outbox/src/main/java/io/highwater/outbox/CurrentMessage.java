package io.highwater.outbox;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The message being handled by this thread. What a handler appends to the [Outbox] belongs to the same
/// correlation and names this message as its cause.
public final class CurrentMessage {
    private static final ThreadLocal<@Nullable Envelope> CURRENT = new ThreadLocal<>();

    private CurrentMessage() {}

    /// The message being handled; empty outside of a listener.
    public static Optional<Envelope> get() {
        return Optional.ofNullable(CURRENT.get());
    }

    /// Runs `work` as the handling of `message`.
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
