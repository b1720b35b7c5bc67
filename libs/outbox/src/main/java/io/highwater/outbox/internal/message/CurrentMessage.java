package io.highwater.outbox.internal.message;

import io.highwater.outbox.Envelope;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Holds the message that the current thread is handling. Messages that a handler appends to the [Outbox] inherit its
/// correlation id, and carry its id as their causation id.
public final class CurrentMessage {
    private static final ScopedValue<Scope> CURRENT = ScopedValue.newInstance();
    private static final Scope NONE = new Scope(null, false);

    private static final ScopedValue<BooleanSupplier> IS_REPLAYED = ScopedValue.newInstance();

    private record Scope(@Nullable Envelope message, boolean isList) {}

    private CurrentMessage() {}

    /// Returns the message being handled, or empty outside a listener and in a listener method that takes a list.
    public static Optional<Envelope> get() {
        return Optional.ofNullable(CURRENT.orElse(NONE).message());
    }

    /// Whether the thread is in a listener method that takes a list, where no single message is the current one.
    public static boolean isList() {
        return CURRENT.orElse(NONE).isList();
    }

    /// Whether the thread handles messages that it has handled before a replay, so that their appends are sent already.
    public static boolean isReplayed() {
        return IS_REPLAYED.isBound() && IS_REPLAYED.get().getAsBoolean();
    }

    /// Runs a listener's transaction, which learns only from the inbox whether its messages are
    /// [replayed][#isReplayed].
    public static void duringTransaction(BooleanSupplier isReplayed, Runnable work) {
        ScopedValue.where(IS_REPLAYED, isReplayed).run(work);
    }

    /// Runs `work` with `message` as the current message.
    public static void during(Envelope message, Runnable work) {
        ScopedValue.where(CURRENT, new Scope(message, false)).run(work);
    }

    /// Runs `work` as the handler of a list of messages.
    public static void duringList(Runnable work) {
        ScopedValue.where(CURRENT, new Scope(null, true)).run(work);
    }
}
