package io.highwater.notification.delivery;

import io.highwater.notification.channel.Channel;
import io.highwater.notification.channel.Providers;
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
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.transaction.event.TransactionPhase;
import org.springframework.transaction.event.TransactionalEventListener;

/// Keeps the channels moving, turn by turn: leases as much as their guards have room for, and attempts each delivery
/// on a virtual thread of its own. Channels do not wait for each other, nor users for each other; a user's deliveries
/// come one at a time, because only the oldest can be leased. What attempts did is stored with the next turn, all of
/// it at once.
///
/// Thread-safety: all methods from any thread; one thread takes the turns.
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
    private final Semaphore news = new Semaphore(0);
    private final BlockingQueue<Outcome> outcomes = new LinkedBlockingQueue<>();
    private final Map<Channel, Integer> underWay = new ConcurrentHashMap<>();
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
        attempts.shutdown();
        try {
            if (!attempts.awaitTermination(PATIENCE.toMillis(), TimeUnit.MILLISECONDS)) {
                attempts.shutdownNow();
            }
        } catch (InterruptedException _) {
            attempts.shutdownNow();
            Thread.currentThread().interrupt();
        }
        news.release();
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    @TransactionalEventListener(phase = TransactionPhase.AFTER_COMMIT)
    void on(DeliveryDue due) {
        news.release();
    }

    private void loop() {
        var open = new ArrayList<Outcome>();
        try {
            while (running || !attempts.isTerminated()) {
                outcomes.drainTo(open);
                if (!takeTurn(open)) {
                    await(settings.poll());
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// Removes from `open` what needs no further turn. Returns whether more may be waiting.
    private boolean takeTurn(List<Outcome> open) throws InterruptedException {
        try {
            var leased = takeTurn(open, rooms());
            open.clear();
            return leased > 0;
        } catch (RuntimeException e) { // last line of defence: the database may be down, and comes back
            tell(e);
            if (Failure.of(e) == Failure.DEFECT) {
                open.forEach(this::storeAlone);
            }
            open.removeIf(this::isGivenUp);
            Thread.sleep(AFTER_FAILURE);
            return true;
        }
    }

    private int takeTurn(Collection<Outcome> settled, Map<Channel, Integer> rooms) {
        var turn = turns.handle(line, settled, rooms);
        outages.up();
        for (var outcome : settled) {
            outcome.stored().complete(Optional.ofNullable(turn.stored().get(outcome.deliveryId())));
        }
        turn.leased().forEach(this::attempt);
        return turn.leased().size();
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
            var room = providers.room(channel) - underWay.getOrDefault(channel, 0);
            if (room > 0) {
                rooms.put(channel, room);
            }
        }
        return rooms;
    }

    private void attempt(Delivery leased) {
        underWay.merge(leased.notice().channel(), 1, Integer::sum);
        attempts.execute(() -> scope.run(leased.notice(), () -> log.tell(leased, storing(leased))));
    }

    /// Also the end of an attempt that broke off: its lease runs out, and it counts as cut off.
    private Future<Optional<Delivery>> storing(Delivery leased) {
        try {
            var outcome = new Outcome(leased, sender.handle(leased));
            outcomes.add(outcome);
            return outcome.stored();
        } catch (RuntimeException e) { // last line of defence
            return CompletableFuture.failedFuture(e);
        } finally {
            underWay.merge(leased.notice().channel(), -1, Integer::sum);
            news.release();
        }
    }

    private void tell(RuntimeException e) {
        if (Failure.of(e) == Failure.INFRASTRUCTURE) {
            outages.down(String.valueOf(e.getMessage()));
        } else {
            LOG.atError().setCause(e).log("could not store outcomes or lease deliveries");
        }
    }

    private void await(Duration timeout) throws InterruptedException {
        if (news.tryAcquire(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
            news.drainPermits();
        }
    }
}
