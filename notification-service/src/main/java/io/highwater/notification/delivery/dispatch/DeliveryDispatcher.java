package io.highwater.notification.delivery.dispatch;

import io.highwater.notification.channel.Channel;
import io.highwater.notification.channel.ProviderGateway;
import io.highwater.notification.delivery.Delivery;
import io.highwater.notification.delivery.DeliveryDueEvent;
import io.highwater.notification.delivery.DeliverySettings;
import io.highwater.notification.delivery.DeliveryStatus;
import io.highwater.notification.delivery.DueDeliveries;
import io.highwater.outbox.OutageLog;
import io.highwater.outbox.Outages;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.stereotype.Component;
import org.springframework.transaction.event.TransactionalEventListener;

/// Dispatches due deliveries in cycles: leases as many as the providers have capacity for, and attempts each on its own
/// virtual thread. Channels and users do not block each other. A user's deliveries on a channel are sent one at a time,
/// because only the oldest can be leased. The next cycle stores all outcomes in one batch.
///
/// Thread-safety: all methods from any thread; only the dispatcher's own thread leases.
@Component
class DeliveryDispatcher implements SmartLifecycle {
    private static final Logger LOG = LoggerFactory.getLogger(DeliveryDispatcher.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(8);
    private static final Duration AFTER_FAILURE = Duration.ofMillis(250);

    private final DeliveryStatus dueStatus;
    private final DueDeliveries due;
    private final DispatchCycle cycle;
    private final DeliverySender sender;
    private final ProviderGateway providers;
    private final AttemptLogger attemptLogger;
    private final DeliveryTracing tracing;
    private final DeliverySettings settings;
    private final Clock clock;
    private final OutageLog outages = new OutageLog("the database (deliveries)");
    private final InFlightAttempts inFlight = new InFlightAttempts();

    private volatile ExecutorService attempts = newThreads();
    private volatile boolean running;

    /// @param dueStatus the status that this process dispatches: `PENDING` for first attempts, or `RETRYING`
    DeliveryDispatcher(
            DeliveryStatus dueStatus,
            DueDeliveries due,
            DispatchCycle cycle,
            DeliverySender sender,
            ProviderGateway providers,
            AttemptLogger attemptLogger,
            DeliveryTracing tracing,
            DeliverySettings settings,
            Clock clock) {
        this.dueStatus = dueStatus;
        this.due = due;
        this.cycle = cycle;
        this.sender = sender;
        this.providers = providers;
        this.attemptLogger = attemptLogger;
        this.tracing = tracing;
        this.settings = settings;
        this.clock = clock;
    }

    private static ExecutorService newThreads() {
        return Executors.newThreadPerTaskExecutor(
                Thread.ofVirtual().name("deliver-", 0).factory());
    }

    @Override
    public void start() {
        attempts = newThreads();
        running = true;
        Thread.ofPlatform().daemon().name("dispatcher").start(this::loop);
    }

    /// Stops leasing and waits up to [#TIMEOUT] for the attempts in flight, so that their outcomes are stored.
    @Override
    public void stop() {
        running = false;
        inFlight.requestCycle();
        try {
            if (!attempts.awaitTermination(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                attempts.shutdownNow();
            }
        } catch (InterruptedException _) {
            attempts.shutdownNow();
            Thread.currentThread().interrupt();
        }
        inFlight.requestCycle();
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    /// Starts a cycle once the new deliveries are committed, so that they need not wait for the next poll.
    @TransactionalEventListener(DeliveryDueEvent.class)
    void onDeliveryDue() {
        inFlight.requestCycle();
    }

    private void loop() {
        var open = new ArrayList<PendingOutcome>();
        var timeout = Duration.ZERO;
        try {
            while (running || !attempts.isTerminated()) {
                open.addAll(inFlight.awaitCycle(timeout));
                if (!running) {
                    attempts.shutdown(); // On this thread, so that an earlier cycle has started all that it leased.
                }
                timeout = runCycle(open) ? settings.poll() : Duration.ZERO;
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// Runs a cycle and removes the stored or abandoned outcomes from `open`. Returns false if the cycle failed.
    private boolean runCycle(List<PendingOutcome> open) throws InterruptedException {
        try {
            if (!open.isEmpty() || due.exist(dueStatus, clock.instant())) {
                storeAndLease(open, capacities());
            }
            outages.up();
            open.clear();
            return true;
        } catch (RuntimeException e) { // the loop must survive a database outage
            logFailure(e);
            if (!Outages.isOutage(e)) {
                open.forEach(this::storeAlone);
            }
            open.removeIf(this::isGivenUp);
            Thread.sleep(AFTER_FAILURE);
            return false;
        }
    }

    private void storeAndLease(Collection<PendingOutcome> settled, Map<Channel, Integer> capacities) {
        var result = cycle.run(dueStatus, settled, capacities);
        outages.up();
        for (var outcome : settled) {
            if (result.erased().contains(outcome.deliveryId())) {
                outcome.stored().cancel(false);
            } else {
                outcome.stored().complete(Optional.ofNullable(result.stored().get(outcome.deliveryId())));
            }
        }
        attemptAll(result.leased());
    }

    /// Stores one outcome in its own transaction, so that an outcome that fails does not block the others.
    private void storeAlone(PendingOutcome outcome) {
        try {
            storeAndLease(List.of(outcome), Map.of());
        } catch (RuntimeException e) {
            if (!Outages.isOutage(e)) {
                outcome.stored().completeExceptionally(e);
            }
        }
    }

    /// Whether to stop retrying to store the outcome. The provider has already acted, so retries continue until the
    /// lease expires; the attempt then counts as cut off.
    private boolean isGivenUp(PendingOutcome outcome) {
        if (outcome.isTooLate(clock.instant())) {
            outcome.stored().completeExceptionally(new TimeoutException("the database was down for too long"));
        }
        return outcome.stored().isDone();
    }

    private Map<Channel, Integer> capacities() {
        var capacities = new EnumMap<Channel, Integer>(Channel.class);
        for (var channel : running ? Channel.values() : new Channel[0]) {
            var capacity = providers.capacity(channel) - inFlight.count(channel);
            if (capacity > 0) {
                capacities.put(channel, capacity);
            }
        }
        return capacities;
    }

    /// Registers all attempts as in flight before starting any. Otherwise a quick attempt would have no other to
    /// wait for, and its outcome would need a transaction of its own.
    private void attemptAll(List<LeasedDelivery> leased) {
        leased.forEach(next -> inFlight.begin(next.delivery().notification().channel()));
        leased.forEach(this::attempt);
    }

    private void attempt(LeasedDelivery leased) {
        var delivery = leased.delivery();
        attempts.execute(
                () -> tracing.run(delivery.notification(), () -> attemptLogger.log(delivery, sendAndQueue(leased))));
    }

    /// Makes the attempt and queues its outcome. After an exception the lease expires, so it counts as cut off.
    private Future<Optional<Delivery>> sendAndQueue(LeasedDelivery leased) {
        var outcome = Optional.<PendingOutcome>empty();
        try {
            outcome = Optional.of(new PendingOutcome(
                    leased.delivery(), sender.attempt(leased.delivery(), leased.preferencesVersion())));
            return outcome.get().stored();
        } catch (RuntimeException e) { // logged by AttemptLogger
            return CompletableFuture.failedFuture(e);
        } finally {
            inFlight.end(leased.delivery().notification().channel(), outcome);
        }
    }

    private void logFailure(RuntimeException e) {
        if (Outages.isOutage(e)) {
            outages.down(String.valueOf(e.getMessage()));
        } else {
            LOG.atError().setCause(e).log("could not store outcomes or lease deliveries");
        }
    }
}
