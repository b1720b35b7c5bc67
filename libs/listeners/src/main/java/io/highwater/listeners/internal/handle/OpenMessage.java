package io.highwater.listeners.internal.handle;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.listeners.internal.transaction.HandlerTimeout;
import io.highwater.outbox.Envelope;
import io.highwater.outbox.consume.InboxEntry;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.Assert;

/// The message whose handler is running on this thread, with the transaction of its inbox row.
///
/// Thread-safety: the handler's thread.
public final class OpenMessage implements InboxEntry {
    private static final ScopedValue<OpenMessage> CURRENT = ScopedValue.newInstance();

    private final String consumer;
    private final Envelope envelope;
    private final @Nullable Commit commit;
    private final HandlerTimeout timeout;
    private final Thread thread = Thread.currentThread();
    private boolean isCommitted;

    /// The transaction that follows a handler without one.
    interface Commit {
        /// Stores the inbox row, tells `work` whether that is new, and commits both.
        void with(Consumer<Boolean> work);
    }

    /// @param consumer the group, and the tenant if there is one
    /// @param commit null if the handler runs in the transaction of the inbox row
    OpenMessage(String consumer, Envelope envelope, @Nullable Commit commit, HandlerTimeout timeout) {
        this.consumer = consumer;
        this.envelope = envelope;
        this.commit = commit;
        this.timeout = timeout;
    }

    /// Returns empty outside a typed listener, and in a method that takes a list.
    public static Optional<OpenMessage> current() {
        return CURRENT.isBound() ? Optional.of(CURRENT.get()) : Optional.empty();
    }

    void during(Runnable handler) {
        ScopedValue.where(CURRENT, this).run(handler);
    }

    @Override
    public String idempotencyKey() {
        var name = String.join("\0", consumer, envelope.source(), envelope.id());
        return UUID.nameUUIDFromBytes(name.getBytes(UTF_8)).toString();
    }

    @Override
    public void commitWith(Runnable work) {
        commit(isNew -> {
            if (isNew) {
                work.run();
            }
        });
    }

    /// Like [#commitWith], for work that detects a repetition itself. It is told whether the inbox row is new.
    public void commit(Consumer<Boolean> work) {
        if (commit == null) {
            work.accept(true);
            return;
        }
        requireUncommitted();
        Assert.state(
                !TransactionSynchronizationManager.isActualTransactionActive(),
                "commitWith begins a transaction, so it cannot be called in one");
        commit.with(work);
        isCommitted = true;
    }

    /// @throws IllegalStateException if the message is done, so that a failure would no longer be retried
    public void requireUncommitted() {
        Assert.state(!isCommitted, "this message is done already: it has one commitWith, or one call of SagaSteps");
    }

    /// Whether the handler runs in the transaction of the inbox row, and so holds a connection.
    public boolean hasTransaction() {
        return commit == null;
    }

    /// Whether the handler has ignored its timeout, so that the listener goes on without it. Any thread may ask.
    public boolean isAbandoned() {
        return timeout.isAbandoned(thread);
    }

    boolean isCommitted() {
        return isCommitted;
    }
}
