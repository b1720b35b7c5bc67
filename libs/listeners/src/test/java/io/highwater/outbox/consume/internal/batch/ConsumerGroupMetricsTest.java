package io.highwater.outbox.consume.internal.batch;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.outbox.consume.internal.retry.RetryQueues;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.junit.jupiter.api.Test;

class ConsumerGroupMetricsTest {
    @Test
    void aGroupIsPausedWhileAnyOfItsListenersIs() {
        var meters = new SimpleMeterRegistry();
        var retries = new RetryQueues(1_000, () -> 0);
        var groups = new ConsumerGroupMetrics();
        var second = new ConsumerLagMetrics();
        groups.add("shared", new ConsumerLagMetrics(), retries, meters);
        groups.add("shared", second, retries, meters);
        var paused = meters.get("highwater.consumer.paused").gauge();
        assertThat(paused.value()).isZero();

        second.paused(new MockConsumer<>("earliest"));

        assertThat(paused.value()).isOne();
    }
}
