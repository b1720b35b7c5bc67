package io.highwater.outbox.participant;

import io.highwater.listeners.internal.handle.OpenMessage;
import io.highwater.listeners.internal.retry.NackException;
import io.highwater.outbox.internal.tenant.CurrentTenant;
import io.highwater.outbox.internal.transaction.RepeatedTransactions;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/// Makes a saga participant idempotent: executes each step of a saga once, and stores its reply.
///
/// | a step that | runs | with | and is undone with |
/// |---|---|---|---|
/// | changes this database | in the listener's transaction | `executeOnce` | `compensate` |
/// | calls another system | without a transaction | `call` | `compensateCall` |
///
/// A saga that gets no reply resends the command with the same message id. The step is then not executed again. Its
/// stored reply is resent with the original id, so a consumer that has already read it ignores it. A command that
/// the saga has withdrawn, because an operator skipped its step, is not executed.
///
/// While a command for one element of a `ForEach` step is handled, the element's index is appended to the step name
/// (`book-hotel[3]`), so each element is executed and compensated once. The name then has at most 53 characters. The
/// index comes from the [CurrentMessage], so a listener method that takes a list gets an [IllegalStateException].
///
/// Thread-safety: any thread.
public class SagaSteps {
    private static final Logger LOG = LoggerFactory.getLogger(SagaSteps.class);
    private static final String DEFAULT_TOPIC = "saga_replies";

    /// How long a command waits in its listener's queue before it looks again whether a call has ended.
    private static final Duration WHILE_RUNNING = Duration.ofMillis(500);

    /// How long a failed action may take to be recorded. A handler that hangs is given up 5 s after its rollback.
    private static final Duration UNTIL_RECORDED = Duration.ofSeconds(10);

    private final StepReplies stored;
    private final StepAttempts attempts;
    private final RunningCalls calls;
    private final CurrentTenant tenant;
    private final RollbackRecorder rollbacks;
    private final TransactionOperations transactions;
    private final TransactionOperations repeated;

    /// @param transactions begins a transaction even if one is bound to the thread
    SagaSteps(StepReplies stored, StepAttempts attempts, RunningCalls calls, TransactionOperations transactions) {
        this.stored = stored;
        this.attempts = attempts;
        this.calls = calls;
        this.tenant = attempts.tables().tenant();
        this.repeated = new RepeatedTransactions(transactions);
        this.rollbacks = new RollbackRecorder(attempts, repeated);
        this.transactions = transactions;
    }

    /// Calls [#executeOnce(String, UUID, String, Class, Supplier)] with the reply topic `saga_replies`.
    @Transactional(propagation = Propagation.MANDATORY)
    public <R> void executeOnce(UUID sagaId, String step, Class<R> replies, Supplier<? extends R> action) {
        executeOnce(DEFAULT_TOPIC, sagaId, step, replies, action);
    }

    /// Executes a step unless it was already executed, and sends its reply in either case. A step for which
    /// [#compensate] was called first is not executed and gets no reply.
    ///
    /// @param replyTopic the topic from which the saga reads replies; the record key is the saga id
    /// @param step a name that is unique among this service's steps of one saga; at most 64 characters
    /// @param replies the class of the reply, or a sealed interface of the possible replies
    /// @param action executes the step and returns the reply
    @Transactional(propagation = Propagation.MANDATORY)
    public <R> void executeOnce(
            String replyTopic, UUID sagaId, String step, Class<R> replies, Supplier<? extends R> action) {
        var id = StepId.ofCurrent(sagaId, step);
        Runnable work = () -> stored.reply(id, replyTopic, action.get());
        execute(replyTopic, id, replies, id.isCompensatable() ? () -> rollbacks.run(id, work) : work);
    }

    /// Compensates a step once, and sends the reply on every call. If the step was never tried, it is blocked
    /// permanently and `undo` is not called.
    ///
    /// @param step the name passed to `executeOnce`; at most 59 characters
    /// @param replies a sealed interface of the replies to the step and to its compensation
    /// @param undo undoes the step; receives its stored reply, which may be a refusal
    /// @throws IllegalStateException if the step's outcome is unknown, or if its stored reply does not fit its
    ///     class. The saga then stays open
    @Transactional(propagation = Propagation.MANDATORY)
    public <R> void compensate(
            String replyTopic, UUID sagaId, String step, Class<R> replies, Consumer<? super R> undo, R reply) {
        compensate(replyTopic, sagaId, step, replies, outcome -> {
            switch (outcome) {
                case StepOutcome.NeverTried<R> _ -> {}
                case StepOutcome.Done<R>(var done) -> undo.accept(done);
                case StepOutcome.Unknown<R> _ ->
                    throw new IllegalStateException(("%s has failed, and may have had an effect outside this database."
                                    + " Redrive its command, or undo the effect and skip the compensation. To let code"
                                    + " decide, use the form of compensate that takes a StepOutcome")
                            .formatted(StepId.ofCurrent(sagaId, step)));
            }
            return reply;
        });
    }

    /// Compensates a step once, whatever became of it, and sends the reply on every call. The step is blocked
    /// permanently. While a call of it is running, this throws, and the listener delivers the command again later.
    ///
    /// @param step the name passed to `executeOnce` or `call`; at most 59 characters
    /// @param replies a sealed interface of the replies to the step and to its compensation
    /// @param undo undoes the step, and returns the compensation's reply
    /// @throws IllegalStateException if the stored reply no longer fits its class. The message names the field
    @Transactional(propagation = Propagation.MANDATORY)
    public <R> void compensate(
            String replyTopic, UUID sagaId, String step, Class<R> replies, Function<StepOutcome<R>, ? extends R> undo) {
        var id = StepId.ofCurrent(sagaId, step);
        var compensation = id.compensation();
        execute(
                replyTopic,
                compensation,
                replies,
                () -> stored.reply(compensation, replyTopic, undo.apply(settle(id, replies))));
    }

    /// Calls [#call(String, UUID, String, Class, Function, Function)] for a step that stores only its reply.
    public <R> void call(
            String replyTopic, UUID sagaId, String step, Class<R> replies, Function<String, ? extends R> call) {
        this.<R, R>call(
                replyTopic, StepId.ofCurrent(sagaId, step), replies, call, reply -> reply, this::withInboxRowRepeated);
    }

    /// Executes a step that calls another system, like `executeOnce`. The attempt is committed first, and no
    /// connection is held during the call. The listener method needs `@Transactional(propagation = NOT_SUPPORTED)`,
    /// and its message is done when this returns. While another call of the step is running, on any instance, this
    /// throws, and the listener delivers the command again later.
    ///
    /// @param step a name that is unique among this service's steps of one saga; at most 59 characters
    /// @param call gets an idempotency key, a UUID that is the same for each attempt of this step and for no other
    ///     step. If it throws, the outcome is unknown, and the listener retries the command
    /// @param store gets the call's result and returns the reply, in the transaction of the reply and the inbox row
    /// @throws IllegalStateException in a transaction
    public <T, R> void call(
            String replyTopic,
            UUID sagaId,
            String step,
            Class<R> replies,
            Function<String, ? extends T> call,
            Function<? super T, ? extends R> store) {
        call(replyTopic, StepId.ofCurrent(sagaId, step), replies, call, store, this::withInboxRow);
    }

    private <T, R> void call(
            String replyTopic,
            StepId id,
            Class<R> replies,
            Function<String, ? extends T> call,
            Function<? super T, ? extends R> store,
            Consumer<Runnable> afterCall) {
        requireNoTransaction(id);
        var attemptId = UUID.randomUUID();
        var key = repeated.execute(_ -> begin(id, attemptId));
        if (key.isEmpty()) {
            withInboxRow(() -> stored.resend(id, replyTopic, replies));
            return;
        }
        calls.run(id, attemptId, () -> {
            T result = call.apply(key.get());
            afterCall.accept(() -> {
                attempts.end(id, attemptId);
                finish(replyTopic, id, replies, () -> store.apply(result));
            });
        });
    }

    /// Calls [#compensateCall(String, UUID, String, Class, BiFunction, Function)] for a compensation that stores only
    /// its reply.
    public <R> void compensateCall(
            String replyTopic,
            UUID sagaId,
            String step,
            Class<R> replies,
            BiFunction<StepOutcome<R>, String, ? extends R> undo) {
        this.<R, R>compensateCall(
                replyTopic, StepId.ofCurrent(sagaId, step), replies, undo, reply -> reply, this::withInboxRowRepeated);
    }

    /// Compensates a step by calling another system, under the rules of `call`. It waits for a running call of the
    /// step, and blocks the step permanently before `undo` is called.
    ///
    /// @param step the name passed to `call`
    /// @param replies a sealed interface of the replies to the step and to its compensation
    /// @param undo gets the step's outcome, and an idempotency key of the compensation's own
    /// @param store gets the result and returns the reply, in the transaction of the reply and the inbox row
    /// @throws IllegalStateException in a transaction, or if the step's stored reply no longer fits its class
    public <T, R> void compensateCall(
            String replyTopic,
            UUID sagaId,
            String step,
            Class<R> replies,
            BiFunction<StepOutcome<R>, String, ? extends T> undo,
            Function<? super T, ? extends R> store) {
        compensateCall(replyTopic, StepId.ofCurrent(sagaId, step), replies, undo, store, this::withInboxRow);
    }

    private <T, R> void compensateCall(
            String replyTopic,
            StepId id,
            Class<R> replies,
            BiFunction<StepOutcome<R>, String, ? extends T> undo,
            Function<? super T, ? extends R> store,
            Consumer<Runnable> afterCall) {
        var compensation = id.compensation();
        requireNoTransaction(id);
        Optional<StepOutcome<R>> outcome = repeated.execute(
                _ -> stored.isOpen(compensation) ? Optional.of(settle(id, replies)) : Optional.empty());
        if (outcome.isEmpty()) {
            withInboxRow(() -> stored.resend(compensation, replyTopic, replies));
            return;
        }
        T result = undo.apply(outcome.get(), compensation.idempotencyKey(StepId.currentCommandId(), tenant));
        afterCall.accept(() -> finish(replyTopic, compensation, replies, () -> store.apply(result)));
    }

    /// Stores a reply that was sent before the database was restored from a backup, replacing any stored reply.
    /// Sends nothing, but a resent command gets this reply. The caller must restore the step's effect.
    ///
    /// @param step the name passed to `executeOnce`; for an element, with its index: `book-hotel[3]`
    /// @return false if this reply was already stored
    @Transactional(propagation = Propagation.MANDATORY)
    public boolean restore(UUID sagaId, String step, UUID replyId, Object reply) {
        var id = new StepId(sagaId, step);
        if (stored.has(id, replyId)) {
            return false;
        }
        stored.store(id, replyId, reply);
        return true;
    }

    /// Like [#restore], for the reply of a compensation. It also blocks the step, unless that has a reply.
    ///
    /// @param step the name passed to `compensate`
    @Transactional(propagation = Propagation.MANDATORY)
    public boolean restoreCompensation(UUID sagaId, String step, UUID replyId, Object reply) {
        var id = new StepId(sagaId, step);
        stored.block(id);
        return restore(sagaId, id.compensation().name(), replyId, reply);
    }

    private void execute(String replyTopic, StepId step, Class<?> replies, Runnable firstTime) {
        if (stored.claim(step, replyTopic)) {
            firstTime.run();
        } else {
            stored.resend(step, replyTopic, replies);
        }
    }

    /// Records an attempt, and returns its idempotency key, or empty if the step must not run.
    private Optional<String> begin(StepId step, UUID attemptId) {
        var earlier = lockAttempts(step);
        if (!stored.isOpen(step)) {
            return Optional.empty();
        }
        var commandId = earlier.orElseGet(StepId::currentCommandId);
        attempts.begin(step, attemptId, commandId);
        return Optional.of(step.idempotencyKey(commandId, tenant));
    }

    /// Stores the reply after a call, unless the step was decided meanwhile.
    private <R> void finish(String replyTopic, StepId step, Class<R> replies, Supplier<? extends R> reply) {
        if (stored.claimAfterCall(step, replyTopic)) {
            stored.reply(step, replyTopic, reply.get());
        } else if (!stored.resend(step, replyTopic, replies)) {
            LOG.warn("the call of {} has returned after its lease ran out, and was compensated as unknown", step);
        }
    }

    /// Keeps the step from running again, and returns what became of it.
    private <R> StepOutcome<R> settle(StepId step, Class<R> replies) {
        var reply = stored.find(step, replies);
        if (reply.isPresent()) {
            return new StepOutcome.Done<>(reply.get());
        }
        var tried = lockAttempts(step);

        if (stored.block(step) && OpenMessage.current().isPresent()) {
            throw new NackException(step + " has just been rolled back", UNTIL_RECORDED);
        }
        return stored.find(step, replies)
                .<StepOutcome<R>>map(StepOutcome.Done::new)
                .or(() -> tried.map(commandId -> new StepOutcome.Unknown<>(step.idempotencyKey(commandId, tenant))))
                .orElseGet(StepOutcome.NeverTried::new);
    }

    /// Returns the id of the command with which the step was first tried. Throws while a call of it is running.
    private Optional<String> lockAttempts(StepId step) {
        var state = attempts.lock(step);
        if (state.isRunning() || calls.contains(step)) {
            throw stillRunning(step);
        }
        return state.firstCommandId();
    }

    private static NackException stillRunning(StepId step) {
        return new NackException(step + " is still running", WHILE_RUNNING);
    }

    private static void requireNoTransaction(StepId step) {
        var message = OpenMessage.current();
        if (TransactionSynchronizationManager.isActualTransactionActive()
                || message.filter(OpenMessage::hasTransaction).isPresent()) {
            throw new IllegalStateException(("%s would hold a transaction during its call: give its listener method"
                            + " @Transactional(propagation = NOT_SUPPORTED)")
                    .formatted(step));
        }
        message.ifPresent(OpenMessage::requireUncommitted);
    }

    /// Spares the provider a second call after a conflict. Code of the application must not be repeated in this way,
    /// because it may change objects from before the transaction: its whole handler runs again instead.
    private void withInboxRowRepeated(Runnable work) {
        RepeatedTransactions.repeat(() -> withInboxRow(work));
    }

    /// Commits `work` with the inbox row of the current command, if there is one.
    private void withInboxRow(Runnable work) {
        OpenMessage.current()
                .ifPresentOrElse(
                        message -> message.commit(_ -> work.run()),
                        () -> transactions.executeWithoutResult(_ -> work.run()));
    }
}
