package io.highwater.listeners.internal.redrive;

import io.highwater.kafka.deadletter.DeadLetterTopics;
import io.highwater.listeners.internal.client.DeadLetterClients;
import io.highwater.outbox.OutageLog;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.RetriableException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;

/// Runs the [RedriveDispatcher] on its own thread. Its Kafka clients are opened once a listener has partitions.
public final class Redrives implements SmartLifecycle {

    private static final Logger LOG = LoggerFactory.getLogger(Redrives.class);
    private static final Duration PERIOD = Duration.ofSeconds(2);

    /// Lets the results of a large redrive gather, so that they are written and replaced in batches.
    private static final Duration AFTER_AN_OUTCOME = Duration.ofMillis(50);

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(2);

    private final LocalListeners listeners;
    private final Map<String, Object> connection;
    private final OutageLog problems = new OutageLog("redrives");
    private final Semaphore outcomes = new Semaphore(0);
    private volatile @Nullable Thread thread;

    /// @param connection the Kafka clients' addresses and credentials
    public Redrives(LocalListeners listeners, Map<String, Object> connection) {
        this.listeners = listeners;
        this.connection = connection;
    }

    /// Describes why redrives cannot work, if the cause is not an outage of the cluster.
    public Optional<String> waitingFor() {
        return problems.waitingFor();
    }

    @Override
    public synchronized void start() {
        var starting = Thread.ofPlatform().daemon().name("listener-redrives").unstarted(this::run);
        thread = starting;
        starting.start();
    }

    private void run() {
        try {
            while (awaitWork()) {
                if (!listeners.activeDeadLetterTopics().isEmpty()) {
                    dispatch();
                }
            }
        } catch (InterruptedException | InterruptException e) {
            LOG.debug("stopped in the middle of a redrive, which the next owner of its partition continues", e);
        }
    }

    private void dispatch() throws InterruptedException {
        try (var clients = new DeadLetterClients(connection)) {
            var dispatcher = new RedriveDispatcher(listeners, clients.scan(), clients::producer, outcomes::release);
            do {
                step(dispatcher);
            } while (awaitWork());
            dispatcher.writeResults();
        } catch (ExecutionException | KafkaException e) {
            LOG.debug("could not open the clients for redrives, or write the last results", e);
        }
    }

    private void step(RedriveDispatcher dispatcher) throws InterruptedException {
        try {
            dispatcher.step();
            problems.up();
        } catch (InterruptException e) {
            throw e;
        } catch (ExecutionException | RuntimeException | OutOfMemoryError e) {
            report(e instanceof ExecutionException && e.getCause() != null ? e.getCause() : e);
        }
    }

    private void report(Throwable failure) {
        if (failure instanceof AuthorizationException) {
            problems.because("this user needs READ on %s, %s and its dead letter topics, and WRITE on %s (%s)"
                    .formatted(
                            DeadLetterTopics.AUDIT,
                            DeadLetterTopics.RESULTS,
                            DeadLetterTopics.RESULTS,
                            failure.getMessage()));
        } else if (failure instanceof RetriableException) {
            LOG.debug("redrives wait for the cluster, whose outage the listeners report", failure);
        } else {
            problems.down(failure.toString());
        }
    }

    /// Returns false once the application stops.
    private boolean awaitWork() throws InterruptedException {
        if (isCurrent() && outcomes.tryAcquire(PERIOD.toMillis(), TimeUnit.MILLISECONDS) && isCurrent()) {
            Thread.sleep(AFTER_AN_OUTCOME);
            outcomes.drainPermits();
        }
        return isCurrent();
    }

    private boolean isCurrent() {
        return Thread.currentThread().equals(thread);
    }

    @Override
    public synchronized void stop() {
        var stopping = thread;
        thread = null;
        outcomes.release();
        try {
            if (stopping != null && !stopping.join(STOP_TIMEOUT)) {
                stopping.interrupt();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public boolean isRunning() {
        return thread != null;
    }

    /// Returns a phase that stops after the listeners, so that the results of their last records are written.
    @Override
    public int getPhase() {
        return DEFAULT_PHASE - 200;
    }
}
