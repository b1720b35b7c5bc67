package io.highwater.testing.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests real Apache Kafka nodes. The compatibility test matrix covers clusters of three.
@Tag("full")
class ApacheKafkaIT {
    @TempDir
    Path directory;

    @Test
    void whatWasWrittenOutlivesAKillOfTheOnlyNode() throws Exception {
        try (var kafka = ApacheKafka.start(ApacheKafkaSettings.in(directory))) {
            createTopic(kafka);
            long pid = kafka.node(1).pid();

            kafka.node(1).kill();
            kafka.node(1).start();

            assertThat(kafka.node(1).pid()).isNotEqualTo(pid);
            assertThat(topics(kafka)).contains("kept");
            assertThat(kafka.node(1).data().resolve("kept-0")).isDirectory();
        }
    }

    private static void createTopic(ApacheKafka kafka) throws Exception {
        try (var admin = admin(kafka)) {
            admin.createTopics(List.of(new NewTopic("kept", Optional.of(1), Optional.of((short) 1))))
                    .all()
                    .get();
        }
    }

    private static Iterable<String> topics(ApacheKafka kafka) throws Exception {
        try (var admin = admin(kafka)) {
            return admin.listTopics().names().get();
        }
    }

    private static Admin admin(ApacheKafka kafka) {
        return Admin.create(Map.of("bootstrap.servers", kafka.bootstrapServers()));
    }
}
