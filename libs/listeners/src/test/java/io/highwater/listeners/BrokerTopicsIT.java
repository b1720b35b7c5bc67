package io.highwater.listeners;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.highwater.listeners.internal.topic.AclCheck;
import io.highwater.listeners.internal.topic.DeadLetterRetention;
import io.highwater.listeners.internal.topic.RequiredTopics;
import io.highwater.listeners.internal.topic.TopicProvisioner;
import io.highwater.outbox.OutageLog;
import io.highwater.outbox.consume.TopicSettings;
import io.highwater.testing.TestBroker;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("full")
class BrokerTopicsIT {
    private final Map<String, Object> cluster = Map.of("bootstrap.servers", TestBroker.bootstrapServers());
    private final Admin admin = Admin.create(cluster);
    private final MeterRegistry meters = new SimpleMeterRegistry();
    private final String topic = "topics-" + UUID.randomUUID();
    private final String deadLetters = topic + "-dlt";
    private final TopicSettings settings = new TopicSettings(3, (short) 1);
    private final DeadLetterRetention retention = new DeadLetterRetention(cluster, settings::topic);

    @AfterEach
    void close() {
        admin.close();
    }

    @Test
    void newDeadLettersDoNotExpire() throws Exception {
        topics().await();

        assertThat(retentionOf(deadLetters)).isEqualTo("-1");
        assertThat(retentionOf(topic)).isEqualTo("604800000");
    }

    @ParameterizedTest
    @CsvSource({", -1", "1000000, 1000000"})
    void existingDeadLettersAreKeptUnlessTheyHaveARetentionOfTheirOwn(String own, String expected) throws Exception {
        var existing =
                new NewTopic(deadLetters, 1, (short) 1).configs(own == null ? Map.of() : Map.of("retention.ms", own));
        admin.createTopics(List.of(existing)).all().get();

        topics().await();

        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertThat(retentionOf(deadLetters)).isEqualTo(expected));
        assertThat(retention.chosen()).isEqualTo(own == null ? Map.of() : Map.of(deadLetters, "retention.ms=" + own));
    }

    @Test
    void aDeletedTopicComesBackWithItsSettingsAndIsCounted() throws Exception {
        var topics = topics();
        topics.await();
        admin.deleteTopics(List.of(topic)).all().get();
        await().atMost(Duration.ofSeconds(30))
                .until(() -> !admin.listTopics().names().get().contains(topic));

        topics.restoreDeleted();
        topics.restoreDeleted();

        await().atMost(Duration.ofSeconds(30))
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(admin.describeTopics(List.of(topic))
                                .allTopicNames()
                                .get()
                                .get(topic)
                                .partitions())
                        .hasSize(3));
        assertThat(meters.counter("highwater.topics.recreated", "topic", topic).count())
                .isOne();
    }

    private TopicProvisioner topics() {
        var acls = new AclCheck(List.of(topic), List.of());
        var needed = RequiredTopics.of(acls, Stream.empty(), settings::topic);
        return new TopicProvisioner(
                "the test's", cluster, needed, retention, acls, new OutageLog("the broker"), meters);
    }

    private String retentionOf(String name) throws Exception {
        var resource = new ConfigResource(ConfigResource.Type.TOPIC, name);
        return admin.describeConfigs(List.of(resource))
                .all()
                .get()
                .get(resource)
                .get("retention.ms")
                .value();
    }
}
