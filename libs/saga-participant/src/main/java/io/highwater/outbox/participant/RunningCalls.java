package io.highwater.outbox.participant;

import io.highwater.listeners.internal.handle.OpenMessage;
import io.highwater.outbox.internal.tenant.CurrentTenant;
import io.highwater.outbox.internal.tenant.SeparateThreads;
import io.highwater.outbox.internal.transaction.RepeatedTransactions;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.support.TransactionOperations;

/// Renews the leases of this instance's calls, with one statement for each tenant. A call holds no connection, so
/// only its lease tells other instances that it is still running.
///
/// Thread-safety: any thread.
final class RunningCalls implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RunningCalls.class);
    private static final int RENEWALS_PER_LEASE = 5;

    private final StepAttempts attempts;
    private final TransactionOperations transactions;
    private final CurrentTenant tenant;
    private final SeparateThreads threads;
    private final Map<UUID, Call> running = new ConcurrentHashMap<>();
    private final AtomicBoolean isRenewing = new AtomicBoolean();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("saga-step-leases").factory());

    /// @param command empty outside a typed listener, where nothing gives a call up
    private record Call(String tenant, StepId step, Optional<OpenMessage> command) {
        boolean isAbandoned() {
            return command.filter(OpenMessage::isAbandoned).isPresent();
        }
    }

    RunningCalls(StepAttempts attempts, TransactionOperations transactions) {
        this.tenant = attempts.tables().tenant();
        this.threads = new SeparateThreads(tenant);
        this.attempts = attempts;
        this.transactions = new RepeatedTransactions(transactions);
    }

    /// Runs an attempt that has [begun][StepAttempts#begin]. If it throws, its lease ends.
    void run(StepId step, UUID attemptId, Runnable call) {
        startRenewing();
        running.put(attemptId, new Call(tenant.get(), step, OpenMessage.current()));
        try {
            call.run();
        } catch (Exception | Error e) { // Kotlin throws checked exceptions undeclared.
            inTransaction(() -> attempts.end(step, attemptId));
            throw e;
        } finally {
            running.remove(attemptId);
        }
    }

    /// Whether this instance runs a call of the step. That outlasts its lease if the database was down for long.
    boolean contains(StepId step) {
        var id = tenant.get();
        return running.values().stream()
                .anyMatch(call -> call.step().equals(step) && call.tenant().equals(id));
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The task logs its failures.
    private void startRenewing() {
        if (isRenewing.compareAndSet(false, true)) {
            var intervalNs = attempts.lease().toNanos() / RENEWALS_PER_LEASE;
            timer.scheduleWithFixedDelay(this::renew, intervalNs, intervalNs, TimeUnit.NANOSECONDS);
        }
    }

    private void renew() {
        running.forEach(this::endIfAbandoned);
        var byTenant = new HashMap<String, Map<UUID, StepId>>();
        running.forEach((attemptId, call) ->
                byTenant.computeIfAbsent(call.tenant(), _ -> new HashMap<>()).put(attemptId, call.step()));
        byTenant.forEach((id, steps) ->
                threads.start(id, () -> tenant.run(id, () -> inTransaction(() -> attempts.renew(steps)))));
    }

    /// The thread of an abandoned call may never return, and the step's compensation would wait for it forever.
    private void endIfAbandoned(UUID attemptId, Call call) {
        if (call.isAbandoned()) {
            running.remove(attemptId);
            Thread.startVirtualThread(() ->
                    tenant.run(call.tenant(), () -> inTransaction(() -> attempts.end(call.step(), attemptId))));
        }
    }

    /// Only logs a failure, because a lease then ends by itself, or is renewed at the next try.
    private void inTransaction(Runnable change) {
        try {
            transactions.executeWithoutResult(_ -> change.run());
        } catch (RuntimeException e) {
            LOG.warn("could not update the lease of a saga step's call: {}", e.getMessage());
        }
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
