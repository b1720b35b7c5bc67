package io.highwater.broker.server;

import static io.highwater.broker.server.TieredTopic.numbers;
import static io.highwater.broker.server.TieredTopic.soon;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.highwater.broker.server.store.DirectoryStore;
import io.highwater.testing.ports.ReservedPorts;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;

/// Tests tiered storage on one node with the default store, through Apache Kafka's clients.
@Tag("full")
class TieredStorageIT {
    @TempDir
    static Path directory;

    private static RunningBroker broker;
    private TieredTopic topic;

    @BeforeAll
    static void start() {
        var settings = new HashMap<>(TieredTopic.NODE);
        settings.put("highwater.remote.cache.bytes", "3000000");
        settings.put("transaction.state.log.num.partitions", "1");
        settings.put("share.coordinator.state.topic.num.partitions", "1");
        settings.put("listeners", "PLAINTEXT://127.0.0.1:" + ReservedPorts.take());
        broker = new RunningBroker(directory, settings);
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    @BeforeEach
    void createTopic(TestInfo test) throws Exception {
        topic = new TieredTopic(
                        broker.broker().bootstrapServers(),
                        test.getTestMethod().orElseThrow().getName())
                .create(1);
    }

    @AfterEach
    void closeClients() {
        topic.close();
    }

    @Test
    void recordsAndOffsetsAreFoundInBothTiersAlsoAfterARestart() throws Exception {
        topic.set("segment.bytes=6000000");
        topic.write(700);
        topic.tier();
        assertThat(topic.offset(OffsetSpec.maxTimestamp())).isEqualTo(699);
        assertThat(topic.offset(OffsetSpec.latestTiered())).isEqualTo(699);
        assertThat(topic.offset(OffsetSpec.earliestPendingUpload())).isEqualTo(700);
        topic.set("local.retention.ms=-2");
        topic.write(20);
        broker.restart();

        assertThat(topic.offset(OffsetSpec.earliest())).isZero();
        assertThat(topic.offset(OffsetSpec.earliestLocal())).isEqualTo(700);
        assertThat(topic.offset(OffsetSpec.maxTimestamp())).isEqualTo(719);
        for (int offset : new int[] {0, 501, 699, 710}) {
            assertThat(topic.offset(OffsetSpec.forTimestamp(topic.beginMs + offset)))
                    .isEqualTo(offset);
        }
        assertThat(topic.read(0)).isEqualTo(numbers(0, 720));
    }

    /// Two fetches that wait for `fetch.max.wait.ms` would exceed the test's read timeout.
    @Test
    void aFetchDoesNotWaitForItsLeastBytesWhileMoreIsThere() throws Exception {
        topic.write(450);
        readWithLeastBytes(100_000);
        readWithLeastBytes(50_000_000);
        topic.tier();
        readWithLeastBytes(100_000);
        readWithLeastBytes(50_000_000);
    }

    private void readWithLeastBytes(int bytesOfAPartition) {
        Map<String, Object> sizes = Map.of(
                "fetch.min.bytes", 20_000_000,
                "fetch.max.wait.ms", 30_000,
                "max.partition.fetch.bytes", bytesOfAPartition);
        assertThat(topic.read(0, 350, sizes).subList(0, 350)).isEqualTo(numbers(0, 350));
    }

    @Test
    void anAbortHidesRecordsThatLieSegmentsBeforeIt() throws Exception {
        abort250AndCommit10();

        assertThat(topic.read(0)).isEqualTo(numbers(250, 260));
        assertThat(topic.read(150)).isEqualTo(numbers(250, 260));
    }

    private void abort250AndCommit10() throws Exception {
        topic.tier();
        try (var producer = topic.producer(Map.of("transactional.id", topic.partition.topic()))) {
            producer.initTransactions();
            producer.beginTransaction();
            topic.write(producer, 250);
            assertThat(objects(".log")).isEmpty();
            producer.abortTransaction();
            producer.beginTransaction();
            topic.write(producer, 10);
            producer.commitTransaction();
        }
        topic.awaitCold();
    }

    @Test
    void aShareGroupFindsItsStartAndItsRecordsInTheStore() throws Exception {
        abort250AndCommit10();
        assertThat(readAsShareGroup(259, Map.of())).isEqualTo(numbers(250, 260));
    }

    /// Two fetches that wait for `fetch.max.wait.ms` would exceed the test's read timeout.
    @Test
    void aShareFetchDoesNotWaitForItsLeastBytesWhileMoreIsThere() throws Exception {
        topic.write(450);
        topic.tier();
        assertThat(readAsShareGroup(200, Map.of("fetch.min.bytes", 20_000_000, "fetch.max.wait.ms", 30_000)))
                .containsAll(numbers(0, 200));
    }

    private List<Integer> readAsShareGroup(int lastKey, Map<String, Object> fetchSettings) throws Exception {
        String group = topic.partition.topic();
        var settings = Stream.of(
                new ConfigEntry("share.auto.offset.reset", "by_duration:PT1H"),
                new ConfigEntry("share.isolation.level", "read_committed"));
        topic.admin
                .incrementalAlterConfigs(Map.of(
                        new ConfigResource(ConfigResource.Type.GROUP, group),
                        settings.map(entry -> new AlterConfigOp(entry, AlterConfigOp.OpType.SET))
                                .toList()))
                .all()
                .get();
        var client = topic.client(fetchSettings);
        client.put("group.id", group);
        var keys = new ArrayList<Integer>();
        try (var consumer = new KafkaShareConsumer<>(client, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(topic.partition.topic()));
            soon().pollInSameThread().until(() -> {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> keys.add(Integer.valueOf(record.key())));
                return keys.contains(lastKey);
            });
        }
        return keys;
    }

    @Test
    void deletedRecordsRetentionAndADeletedTopicLeaveTheStore() throws Exception {
        topic.write(450);
        topic.tier();

        topic.admin
                .deleteRecords(Map.of(topic.partition, RecordsToDelete.beforeOffset(150)))
                .all()
                .get();
        assertThat(topic.offset(OffsetSpec.forTimestamp(0))).isEqualTo(150);
        assertThatThrownBy(() -> topic.read(149)).hasMessageContaining("out of range");
        soon().until(() -> objects(".log").size() == 4);

        topic.set("retention.bytes=1000000");
        soon().until(() -> objects(".log").size() == 2);
        long start = topic.offset(OffsetSpec.earliest());
        assertThat(topic.read(start)).isEqualTo(numbers(start, 450)).hasSizeBetween(100, 200);

        topic.admin.deleteTopics(List.of(topic.partition.topic())).all().get();
        soon().until(() -> objects("").isEmpty());
    }

    @Test
    void switchingOffNeedsConsentAndCanBeFollowedBySwitchingOn() throws Exception {
        topic.write(50);
        topic.tier();
        refuses("remote.storage.enable=false", "remote.log.delete.on.disable=true");
        refuses("cleanup.policy=compact,delete", "Compacted");
        refuses("local.retention.ms=-1", "must not keep more than retention.ms");
        refuses("remote.log.copy.disable=true", "must be -2 or equal");

        topic.set("remote.storage.enable=false", "remote.log.delete.on.disable=true");
        soon().until(() -> objects(".log").isEmpty());
        assertThat(topic.offset(OffsetSpec.earliest())).isEqualTo(50);

        topic.write(50);
        topic.tier();
        assertThat(topic.read(50)).isEqualTo(numbers(50, 100));
    }

    private void refuses(String setting, String reason) {
        assertThatThrownBy(() -> topic.set(setting))
                .hasCauseInstanceOf(InvalidConfigurationException.class)
                .hasMessageContaining(reason);
    }

    @Test
    void aDamagedObjectIsAnErrorUntilItIsRestored() throws Exception {
        topic.write(250);
        topic.tier();
        for (String suffix : List.of(".log", ".chunks")) {
            Path object = objects(suffix).get(1);
            byte[] sound = Files.readAllBytes(object);
            byte[] damaged = sound.clone();
            // In a batch, this byte is part of the base offset, which the batch's checksum does not cover.
            damaged[6] ^= 1;
            Files.write(object, damaged);
            assertThatThrownBy(() -> topic.read(0)).hasMessageContaining("corrupt");
            assertThat(topic.read(240)).isEqualTo(numbers(240, 250));
            Files.write(object, sound);
        }
        soon().ignoreExceptions().until(() -> topic.read(0).equals(numbers(0, 250)));
    }

    @Test
    void theBlocksBeforeADamagedOneAreServed() throws Exception {
        topic.write(100);
        topic.tier();
        Path object = objects(".log").getFirst();
        byte[] damaged = Files.readAllBytes(object);
        // The third download of a reader ends at about 80 records.
        damaged[700_000] ^= 1;
        Files.write(object, damaged);

        var keys = new ArrayList<Integer>();
        assertThatThrownBy(() -> topic.read(0, 100, Map.of(), keys)).hasMessageContaining("corrupt");
        assertThat(keys).isEqualTo(numbers(0, keys.size())).hasSizeBetween(56, 70);
    }

    @Test
    void aReaderOfFewRecordsDownloadsLittle() throws Exception {
        topic.write(100);
        topic.tier();
        double before = downloadedBytes();

        topic.read(50, 51, Map.of("max.partition.fetch.bytes", 1));
        assertThat(downloadedBytes() - before).isBetween(10_000.0, 400_000.0);
    }

    private static double downloadedBytes() throws IOException {
        URI metrics = URI.create("http://127.0.0.1:%s/metrics"
                .formatted(broker.broker().httpPort().orElseThrow()));
        try (var page = metrics.toURL().openStream()) {
            return Double.parseDouble(new String(page.readAllBytes(), UTF_8)
                    .replaceFirst("(?s).*\nhighwater_remote_downloaded_bytes_total (\\S+).*", "$1"));
        }
    }

    private List<Path> objects(String suffix) {
        Path root = directory.resolve("remote");
        return new DirectoryStore(root)
                .list("topics/").stream()
                        .filter(key -> key.contains(topic.partition.topic()) && key.endsWith(suffix))
                        .sorted()
                        .map(root::resolve)
                        .toList();
    }
}
