package io.highwater.notification.delivery.dispatch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.highwater.notification.channel.ProviderGateway;
import io.highwater.notification.delivery.DeliveryDueEvent;
import io.highwater.notification.delivery.DeliverySettings;
import io.highwater.notification.delivery.DeliveryStatus;
import io.highwater.outbox.outage.OutageLog;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionTemplate;

/// Tests which thread leases the deliveries of a transaction that commits while the dispatcher runs a cycle.
class DeliveryDispatcherTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration NEVER = Duration.ofHours(1);

    private final CountDownLatch endOfCycle = new CountDownLatch(1);
    private final List<String> leasingThreads = new CopyOnWriteArrayList<>();
    private final TransactionTemplate transactions = new TransactionTemplate(new ResourcelessTransactionManager());
    private DeliveryDispatcher dispatcher;

    @AfterEach
    void stop() {
        endOfCycle.countDown();
        dispatcher.stop();
    }

    @Test
    void aTransactionWaitsForTheCycleAndLeasesItsOwnDeliveries() throws InterruptedException {
        startCycle(NEVER);
        var listener = commit("listener", 3);
        awaitWaitingOrEnded(listener);

        endOfCycle.countDown();

        assertThat(listener.join(TIMEOUT)).isTrue();
        assertThat(leasingThreads).containsExactly("dispatcher", "listener");
    }

    @Test
    void aBatchWaitsOnceForABlockedCycleAndLeavesItsDeliveriesToTheNext() throws InterruptedException {
        startCycle(Duration.ofMillis(20));

        assertThat(commit("listener", 10_000).join(TIMEOUT)).isTrue();

        endOfCycle.countDown();
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(leasingThreads).containsExactly("dispatcher", "dispatcher"));
    }

    @Test
    void aTransactionDoesNotQueueBehindAnother() throws InterruptedException {
        startCycle(NEVER);
        awaitWaitingOrEnded(commit("first", 1));

        assertThat(commit("second", 1).join(TIMEOUT)).isTrue();

        endOfCycle.countDown();
        await().atMost(TIMEOUT)
                .untilAsserted(() ->
                        assertThat(leasingThreads).containsExactlyInAnyOrder("dispatcher", "first", "dispatcher"));
    }

    @Test
    void everyTransactionOfAThreadLeasesEvenAfterARollback() {
        startCycle(NEVER);
        endOfCycle.countDown();

        for (var isRolledBack : List.of(true, false, false)) {
            transactions.executeWithoutResult(status -> {
                dispatcher.on(new DeliveryDueEvent());
                if (isRolledBack) {
                    status.setRollbackOnly();
                }
            });
        }

        var self = Thread.currentThread().getName();
        assertThat(leasingThreads).containsExactly("dispatcher", self, self, self);
    }

    /// Starts a dispatcher that never polls, and whose first cycle lasts until [#endOfCycle].
    private void startCycle(Duration leaseWait) {
        var cycle = mock(DispatchCycle.class);
        when(cycle.run(any(), any(), any())).then(_ -> {
            leasingThreads.add(Thread.currentThread().getName());
            endOfCycle.await();
            return new DispatchCycle.Result(Map.of(), Set.of(), List.of());
        });
        dispatcher = new DeliveryDispatcher(
                DeliveryStatus.PENDING,
                leaseWait,
                (_, _) -> true,
                cycle,
                mock(DeliverySender.class),
                mock(ProviderGateway.class),
                mock(AttemptLogger.class),
                mock(DeliveryTracing.class),
                new DeliverySettings(NEVER, NEVER, NEVER, 1, NEVER, NEVER, 1, NEVER, Duration.ZERO),
                Clock.systemUTC(),
                new OutageLog("the database"));
        dispatcher.start();
        await().atMost(TIMEOUT).until(() -> !leasingThreads.isEmpty());
    }

    private Thread commit(String thread, int events) {
        return Thread.ofPlatform()
                .daemon()
                .name(thread)
                .start(() -> transactions.executeWithoutResult(_ -> {
                    for (var i = 0; i < events; i++) {
                        dispatcher.on(new DeliveryDueEvent());
                    }
                }));
    }

    private static void awaitWaitingOrEnded(Thread thread) {
        await().atMost(TIMEOUT).until(() -> !thread.isAlive() || thread.getState() == Thread.State.TIMED_WAITING);
    }

    @SuppressWarnings("serial")
    private static final class ResourcelessTransactionManager extends AbstractPlatformTransactionManager {
        @Override
        protected Object doGetTransaction() {
            return new Object();
        }

        @Override
        protected void doBegin(Object transaction, TransactionDefinition definition) {}

        @Override
        protected void doCommit(DefaultTransactionStatus status) {}

        @Override
        protected void doRollback(DefaultTransactionStatus status) {}
    }
}
