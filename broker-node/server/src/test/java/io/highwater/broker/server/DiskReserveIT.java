package io.highwater.broker.server;

import static io.highwater.broker.server.TenantCluster.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DeleteRecordsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests a node with default settings whose disk producers have filled up to the reserve.
@Tag("full")
class DiskReserveIT {
    private static final String TOPIC = "large";
    private static final TopicPartition PARTITION = new TopicPartition(TOPIC, 0);
    private static final int RESERVE_BYTES = 1 << 20;

    /// Timeout far below the minutes that retention and file deletion usually take.
    private static final Duration SOON = Duration.ofSeconds(30);

    @TempDir
    private Path folder;

    private SmallDisk disk;
    private RunningCluster cluster;
    private Admin admin;
    private KafkaProducer<String, String> producer;

    @BeforeEach
    void fillTheDisk() throws ExecutionException, InterruptedException {
        disk = new SmallDisk(folder, 8 << 20);
        cluster = new RunningCluster(folder, 1, Map.of("highwater.http.port", "0"), disk.measurable());
        admin = cluster.admin(1);
        producer = producer(Map.of("retries", 0, "enable.idempotence", false, "linger.ms", 0));
        join(admin.createTopics(List.of(new NewTopic(TOPIC, 1, (short) 1))).all());
        // An idempotent producer's state must be persisted before its segment can be deleted.
        try (var idempotent = producer(Map.of())) {
            idempotent.send(new ProducerRecord<>(TOPIC, "first")).get();
        }
        await().atMost(SOON).ignoreExceptions().untilAsserted(this::send);
        assertThatThrownBy(() -> {
                    for (int count = 0; count < 100; count++) {
                        send();
                    }
                })
                .hasCauseInstanceOf(KafkaStorageException.class);
    }

    @AfterEach
    void stop() {
        producer.close();
        admin.close();
        cluster.close();
    }

    @Test
    void theNodeWarnsAndStillStartsCommitsAndDeletes() throws IOException, InterruptedException {
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(cluster.page(1, "health")).contains("UP", "the disk is full"));
        assertThat(cluster.page(1, "metrics"))
                .containsPattern("highwater_log_directory_full\\{.*} 1")
                .containsPattern("highwater_log_directory_reserve_bytes\\{.*} " + RESERVE_BYTES);
        join(admin.alterConsumerGroupOffsets("readers", Map.of(PARTITION, new OffsetAndMetadata(1)))
                .all());

        cluster.stop(1);
        cluster.startAll();
        join(admin.deleteTopics(List.of(TOPIC)).all());

        await().atMost(SOON)
                .untilAsserted(() -> assertThat(cluster.page(1, "health")).doesNotContain("warning"));
    }

    @Test
    void deletedRecordsFreeTheActiveSegmentAlsoWhenOffsetsHaveTakenTheirPartOfTheReserve() throws IOException {
        Files.write(folder.resolve("commits"), new byte[disk.room() - RESERVE_BYTES / 4]);

        join(admin.deleteRecords(Map.of(PARTITION, RecordsToDelete.beforeOffset(-1)))
                .all());

        awaitRoom();
    }

    @Test
    void aDeletionIsConfirmedOnlyWithItsCheckpoint() throws IOException {
        var all = Map.of(PARTITION, RecordsToDelete.beforeOffset(-1));
        Path foreign = Files.write(folder.resolve("foreign"), new byte[disk.room()]);

        assertThatThrownBy(() -> join(admin.deleteRecords(all, new DeleteRecordsOptions().timeoutMs(1_000))
                        .all()))
                .hasCauseInstanceOf(RetriableException.class);

        Files.delete(foreign);
        join(admin.deleteRecords(all).all());
        awaitRoom();
    }

    @Test
    void aLowerRetentionFreesSpace() {
        var lower = new AlterConfigOp(new ConfigEntry("retention.ms", "1"), AlterConfigOp.OpType.SET);
        join(admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.TOPIC, TOPIC), List.of(lower)))
                .all());

        awaitRoom();
    }

    private void awaitRoom() {
        await().atMost(SOON).untilAsserted(() -> assertThat(disk.room()).isGreaterThan(6 << 20));
        assertThatCode(this::send).doesNotThrowAnyException();
    }

    private KafkaProducer<String, String> producer(Map<String, Object> settings) {
        var all = new HashMap<>(settings);
        all.put("bootstrap.servers", cluster.bootstrapServers());
        return new KafkaProducer<>(all, new StringSerializer(), new StringSerializer());
    }

    private void send() throws ExecutionException, InterruptedException {
        producer.send(new ProducerRecord<>(TOPIC, "x".repeat(200_000))).get();
    }
}
