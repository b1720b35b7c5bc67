package io.highwater.notification.delivery;

import io.highwater.notification.channel.Channel;
import io.highwater.notification.channel.Providers;
import io.highwater.outbox.AfterCommit;
import io.highwater.outbox.outage.Failure;
import io.highwater.outbox.outage.OutageLog;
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
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.transaction.event.TransactionPhase;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/// Keeps the channels moving, turn by turn: leases as much as their guards have room for, and attempts each delivery
/// on a virtual thread of its own. Channels do not wait for each other, nor users for each other; a user's deliveries
/// come one at a time, because only the oldest can be leased. What attempts did is stored with the next turn, all of
/// it at once.
///
/// A transaction that makes deliveries also leases them, unless a turn is being taken. So a message takes two
/// transactions, and shares them with the messages beside it.
///
/// Thread-safety: all methods from any thread; one at a time leases.
class Dispatcher implements SmartLifecycle {
    private static final Logger LOG = LoggerFactory.getLogger(Dispatcher.class);
    private static final Duration PATIENCE = Duration.ofSeconds(8);
    private static final Duration AFTER_FAILURE = Duration.ofMillis(250);

    private final DeliveryStatus line;
    private final TakeTurn turns;
    private final SendDelivery sender;
    private final Providers providers;
    private final AttemptLog log;
    private final DeliveryScope scope;
    private final DeliverySettings settings;
    private final Clock clock;
    private final OutageLog outages;
    private final UnderWay underWay = new UnderWay();

    /// Held from the look at the rooms until the attempts have begun.
    private final ReentrantLock leasing = new ReentrantLock();

    private volatile ExecutorService attempts = newThreads();
    private volatile boolean running;

    /// @param line what this process attempts: first attempts or retries
    Dispatcher(
            DeliveryStatus line,
            TakeTurn turns,
            SendDelivery sender,
            Providers providers,
            AttemptLog log,
            DeliveryScope scope,
            DeliverySettings settings,
            Clock clock,
            OutageLog outages) {
        this.line = line;
        this.turns = turns;
        this.sender = sender;
        this.providers = providers;
        this.log = log;
        this.scope = scope;
        this.settings = settings;
        this.clock = clock;
        this.outages = outages;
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

    /// Leases nothing more and waits a while for the attempts under way, so that their outcomes are stored.
    @Override
    public void stop() {
        running = false;
        try {
            if (leasing.tryLock(1, TimeUnit.SECONDS)) { // What is being leased just now is still attempted.
                leasing.unlock();
            }
            attempts.shutdown();
            if (!attempts.awaitTermination(PATIENCE.toMillis(), TimeUnit.MILLISECONDS)) {
                attempts.shutdownNow();
            }
        } catch (InterruptedException _) {
            attempts.shutdownNow();
            Thread.currentThread().interrupt();
        }
        underWay.askForTurn();
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    @TransactionalEventListener(phase = TransactionPhase.BEFORE_COMMIT)
    void on(DeliveryDue due) {
        if (leasing.isHeldByCurrentThread()) {
            return; // An earlier event of this transaction has leased for all.
        }
        if (leasing.tryLock()) {
            leaseWithThisTransaction();
        } else {
            AfterCommit.run(underWay::askForTurn);
        }
    }

    private void leaseWithThisTransaction() {
        var leased = new ArrayList<LeasedDelivery>();
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCompletion(int status) {
                try {
                    if (status == STATUS_COMMITTED) {
                        leased.forEach(Dispatcher.this::attempt);
                    }
                } finally {
                    leasing.unlock();
                }
            }
        });
        leased.addAll(turns.handle(line, List.of(), rooms()).leased());
    }

    private void loop() {
        var open = new ArrayList<Outcome>();
        var patience = Duration.ZERO;
        try {
            while (running || !attempts.isTerminated()) {
                open.addAll(underWay.awaitTurn(patience));
                patience = takeTurn(open) ? settings.poll() : Duration.ZERO;
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// Removes from `open` what needs no further turn. Returns false when the turn has failed.
    private boolean takeTurn(List<Outcome> open) throws InterruptedException {
        try {
            storeAndLease(open);
            open.clear();
            return true;
        } catch (RuntimeException e) { // last line of defence: the database may be down, and comes back
            tell(e);
            if (Failure.of(e) == Failure.DEFECT) {
                open.forEach(this::storeAlone);
            }
            open.removeIf(this::isGivenUp);
            Thread.sleep(AFTER_FAILURE);
            return false;
        }
    }

    private void storeAndLease(Collection<Outcome> settled) {
        leasing.lock();
        try {
            takeTurn(settled, rooms());
        } finally {
            leasing.unlock();
        }
    }

    private void takeTurn(Collection<Outcome> settled, Map<Channel, Integer> rooms) {
        var turn = turns.handle(line, settled, rooms);
        outages.up();
        for (var outcome : settled) {
            if (turn.erased().contains(outcome.deliveryId())) {
                outcome.stored().cancel(false);
            } else {
                outcome.stored().complete(Optional.ofNullable(turn.stored().get(outcome.deliveryId())));
            }
        }
        turn.leased().forEach(this::attempt);
    }

    /// One that cannot be stored must not keep the others from it.
    private void storeAlone(Outcome outcome) {
        try {
            takeTurn(List.of(outcome), Map.of());
        } catch (RuntimeException e) {
            if (Failure.of(e) == Failure.DEFECT) {
                outcome.stored().completeExceptionally(e);
            }
        }
    }

    /// The provider has acted by now, so an outcome is worth some patience: it is kept until the lease ends. After
    /// that the attempt counts as cut off.
    private boolean isGivenUp(Outcome outcome) {
        if (outcome.isTooLate(clock.instant())) {
            outcome.stored().completeExceptionally(new TimeoutException("the database was down for too long"));
        }
        return outcome.stored().isDone();
    }

    private Map<Channel, Integer> rooms() {
        var rooms = new EnumMap<Channel, Integer>(Channel.class);
        for (var channel : running ? Channel.values() : new Channel[0]) {
            var room = providers.room(channel) - underWay.on(channel);
            if (room > 0) {
                rooms.put(channel, room);
            }
        }
        return rooms;
    }

    private void attempt(LeasedDelivery leased) {
        var delivery = leased.delivery();
        underWay.begin(delivery.notice().channel());
        attempts.execute(() -> scope.run(delivery.notice(), () -> log.tell(delivery, storing(leased))));
    }

    /// Also the end of an attempt that broke off: its lease runs out, and it counts as cut off.
    private Future<Optional<Delivery>> storing(LeasedDelivery leased) {
        var outcome = Optional.<Outcome>empty();
        try {
            outcome = Optional.of(
                    new Outcome(leased.delivery(), sender.handle(leased.delivery(), leased.preferencesVersion())));
            return outcome.get().stored();
        } catch (RuntimeException e) { // last line of defence
            return CompletableFuture.failedFuture(e);
        } finally {
            underWay.end(leased.delivery().notice().channel(), outcome);
        }
    }

    private void tell(RuntimeException e) {
        if (Failure.of(e) == Failure.INFRASTRUCTURE) {
            outages.down(String.valueOf(e.getMessage()));
        } else {
            LOG.atError().setCause(e).log("could not store outcomes or lease deliveries");
        }
    }
}
