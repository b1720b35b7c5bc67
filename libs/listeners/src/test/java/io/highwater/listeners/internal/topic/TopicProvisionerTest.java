package io.highwater.listeners.internal.topic;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.highwater.outbox.OutageLog;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class TopicProvisionerTest {
    private final TopicProvisioner topics = new TopicProvisioner(
            "broker.invalid:9092",
            Map.of(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, "broker.invalid:9092"),
            new RequiredTopics(List.of(new NewTopic("orders_events", 1, (short) 1)), List.of()),
            new DeadLetterRetention(Map.of(), name -> new NewTopic(name, 1, (short) 1)),
            new AclCheck(List.of("orders_events"), List.of("orders")),
            new OutageLog("the broker"),
            new SimpleMeterRegistry());

    /// The admin client cannot be created for such a host name, but only an interrupt may end the wait.
    @Test
    void aNameThatDoesNotResolveIsWaitedForAsAnAbsentBrokerIs() {
        Thread.currentThread().interrupt();

        assertThatThrownBy(topics::await).isInstanceOf(InterruptedException.class);
    }

    @AfterEach
    void clearTheInterruption() {
        Thread.interrupted();
    }
}
