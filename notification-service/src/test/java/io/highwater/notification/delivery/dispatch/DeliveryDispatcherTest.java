package io.highwater.notification.delivery.dispatch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.highwater.notification.channel.ProviderGateway;
import io.highwater.notification.delivery.DeliverySettings;
import io.highwater.notification.delivery.DeliveryStatus;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class DeliveryDispatcherTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration NEVER = Duration.ofHours(1);

    @Test
    void deliveriesThatBecomeDueDuringACycleGetTheNextOneWithoutAPoll() {
        var endOfCycle = new CountDownLatch(1);
        var cycles = new AtomicInteger();
        var cycle = mock(DispatchCycle.class);
        when(cycle.run(any(), any(), any())).then(_ -> {
            cycles.incrementAndGet();
            endOfCycle.await();
            return new DispatchCycle.Result(Map.of(), Set.of(), List.of());
        });
        var dispatcher = new DeliveryDispatcher(
                DeliveryStatus.PENDING,
                (_, _) -> true,
                cycle,
                mock(DeliverySender.class),
                mock(ProviderGateway.class),
                mock(AttemptLogger.class),
                mock(DeliveryTracing.class),
                new DeliverySettings(NEVER, NEVER, NEVER, 1, NEVER, NEVER, 1, NEVER, Duration.ZERO),
                Clock.systemUTC());
        dispatcher.start();
        await().atMost(TIMEOUT).until(() -> cycles.get() == 1);

        dispatcher.onDeliveryDue();
        dispatcher.onDeliveryDue();
        endOfCycle.countDown();

        await().atMost(TIMEOUT).untilAsserted(() -> assertThat(cycles).hasValue(2));
        dispatcher.stop();
    }
}
