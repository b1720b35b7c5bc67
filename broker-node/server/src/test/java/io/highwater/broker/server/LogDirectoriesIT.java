package io.highwater.broker.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.highwater.broker.log.directory.LogDirectory;
import io.highwater.broker.log.store.SystemDisk;
import io.highwater.broker.protocol.Uuid;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ReplicaInfo;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.TopicPartitionReplica;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.errors.LogDirNotFoundException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A node with several log directories when one of them, or what lies in it, cannot be used.
@Tag("full")
class LogDirectoriesIT {
    private static final String TOPIC = "spread";
    private static final int PARTITIONS = 6;
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @TempDir
    private Path folder;

    private Path metadata;
    private Path one;
    private Path two;

    @BeforeEach
    void nameTheFolders() {
        metadata = folder.resolve("metadata");
        one = folder.resolve("one");
        two = folder.resolve("two");
    }

    private RunningBroker broker() {
        return new RunningBroker(
                folder,
                Map.of(
                        "log.dirs",
                        one + "," + two,
                        "metadata.log.dir",
                        metadata.toString(),
                        "offsets.topic.num.partitions",
                        "2"));
    }

    private static void createTopic(RunningBroker broker) throws ExecutionException, InterruptedException {
        try (var admin = broker.admin()) {
            admin.createTopics(List.of(new NewTopic(TOPIC, PARTITIONS, (short) 1)))
                    .all()
                    .get();
        }
    }

    private static void writeOneEach(RunningBroker broker) throws ExecutionException, InterruptedException {
        try (var producer = broker.producer(Map.of())) {
            for (int partition = 0; partition < PARTITIONS; partition++) {
                producer.send(new ProducerRecord<>(TOPIC, partition, null, "value " + partition))
                        .get();
            }
        }
    }

    private static List<Integer> partitionsIn(Path directory) throws IOException {
        try (var entries = Files.list(directory)) {
            return entries.map(path -> path.getFileName().toString())
                    .filter(name -> name.startsWith(TOPIC + "-") && name.matches(".*-\\d+"))
                    .map(name -> Integer.parseInt(name.substring(TOPIC.length() + 1)))
                    .sorted()
                    .toList();
        }
    }

    private static List<Integer> leaderless(RunningBroker broker) throws ExecutionException, InterruptedException {
        try (var admin = broker.admin()) {
            return admin.describeTopics(List.of(TOPIC)).allTopicNames().get().get(TOPIC).partitions().stream()
                    .filter(partition ->
                            partition.leader() == null || partition.leader().isEmpty())
                    .map(TopicPartitionInfo::partition)
                    .toList();
        }
    }

    private static Map<String, LogDirDescription> describe(RunningBroker broker)
            throws ExecutionException, InterruptedException {
        try (var admin = broker.admin()) {
            return admin.describeLogDirs(List.of(1)).allDescriptions().get().get(1);
        }
    }

    private static String page(RunningBroker broker, String path) throws IOException, InterruptedException {
        try (var client = HttpClient.newHttpClient()) {
            var uri =
                    URI.create("http://127.0.0.1:" + broker.broker().httpPort().orElseThrow() + path);
            return client.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString())
                    .body();
        }
    }

    @Test
    void partitionsAreSpreadOverTheDirectoriesAndFoundAgain()
            throws ExecutionException, InterruptedException, IOException {
        try (var broker = broker()) {
            createTopic(broker);
            writeOneEach(broker);
            assertThat(partitionsIn(one)).hasSizeBetween(2, 4);
            assertThat(partitionsIn(two)).hasSizeBetween(2, 4);

            broker.restart();

            for (int partition = 0; partition < PARTITIONS; partition++) {
                assertThat(ProducerConsumerIT.values(broker.read(new TopicPartition(TOPIC, partition), 1)))
                        .containsExactly("value " + partition);
            }
        }
    }

    /// KIP-1066.
    @Test
    void aCordonedDirectoryGetsNoNewPartitions() throws ExecutionException, InterruptedException, IOException {
        try (var broker = broker();
                var admin = broker.admin()) {
            var self = new ConfigResource(ConfigResource.Type.BROKER, "1");
            var cordon =
                    new AlterConfigOp(new ConfigEntry("cordoned.log.dirs", one.toString()), AlterConfigOp.OpType.SET);
            admin.incrementalAlterConfigs(Map.of(self, List.of(cordon))).all().get();

            createTopic(broker);

            assertThat(partitionsIn(one)).isEmpty();
            assertThat(partitionsIn(two)).hasSize(PARTITIONS);
        }
    }

    /// KIP-113: `kafka-reassign-partitions` with `log_dirs`.
    @Test
    void aReplicaMovesToAnotherDirectoryWhileItIsWritten()
            throws ExecutionException, InterruptedException, IOException {
        try (var broker = broker();
                var admin = broker.admin();
                var producer = broker.producer(Map.of("linger.ms", "0"))) {
            createTopic(broker);
            int moved = partitionsIn(one).getFirst();
            var partition = new TopicPartition(TOPIC, moved);
            var acknowledged = new AtomicInteger();
            var running = new AtomicBoolean(true);
            Thread writing = Thread.ofPlatform().start(() -> {
                while (running.get()) {
                    var record = new ProducerRecord<String, String>(
                            TOPIC, moved, null, Integer.toString(acknowledged.get()));
                    var _ = producer.send(record, (_, error) -> {
                        if (error == null) {
                            acknowledged.incrementAndGet();
                        }
                    });
                    producer.flush();
                }
            });
            await().atMost(PATIENCE).until(() -> acknowledged.get() > 20);
            limitMoves(admin, 1);

            admin.alterReplicaLogDirs(Map.of(new TopicPartitionReplica(TOPIC, moved, 1), two.toString()))
                    .all()
                    .get();
            await().atMost(PATIENCE).until(() -> isFuture(broker, two, partition));
            assertThat(isFuture(broker, one, partition)).isFalse();
            limitMoves(admin, 100_000_000);
            await().atMost(PATIENCE)
                    .until(() -> partitionsIn(two).contains(moved)
                            && !partitionsIn(one).contains(moved));
            int before = acknowledged.get();
            await().atMost(PATIENCE).until(() -> acknowledged.get() > before + 10);
            running.set(false);
            writing.join();

            List<String> all = IntStream.range(0, acknowledged.get())
                    .mapToObj(Integer::toString)
                    .toList();
            assertThat(ProducerConsumerIT.values(broker.read(partition, all.size())))
                    .isEqualTo(all);
            assertThat(describe(broker).get(two.toString()).replicaInfos()).containsKey(partition);
            broker.restart();
            assertThat(ProducerConsumerIT.values(broker.read(partition, all.size())))
                    .isEqualTo(all);
        }
    }

    /// As Apache Kafka does from its `-future` folder.
    @Test
    void aMoveGoesOnAfterTheNodeWasAway() throws ExecutionException, InterruptedException, IOException {
        TopicPartition partition;
        List<Path> copy;
        try (var broker = broker();
                var admin = broker.admin();
                var producer = broker.producer(Map.of())) {
            createTopic(broker);
            partition = new TopicPartition(TOPIC, partitionsIn(one).getFirst());
            write(producer, partition, 0, 100);
            limitMoves(admin, 1);
            admin.alterReplicaLogDirs(
                            Map.of(new TopicPartitionReplica(TOPIC, partition.partition(), 1), two.toString()))
                    .all()
                    .get();
            await().atMost(PATIENCE).until(() -> copies(two).stream().anyMatch(LogDirectoriesIT::hasRecords));
            copy = copies(two);
            // Too much for the limit: the copy stays behind.
            write(producer, partition, 100, 200);
        }
        // Half a batch: what a kill leaves.
        Files.write(copy.getFirst().resolve("00000000000000000000.log"), new byte[20], StandardOpenOption.APPEND);

        try (var broker = broker();
                var admin = broker.admin()) {
            assertThat(isFuture(broker, two, partition)).isTrue();
            assertThat(copies(two)).isEqualTo(copy);
            limitMoves(admin, 100_000_000);

            await().atMost(PATIENCE)
                    .until(() -> partitionsIn(two).contains(partition.partition())
                            && !partitionsIn(one).contains(partition.partition()));

            assertThat(ProducerConsumerIT.values(broker.read(partition, 200)))
                    .isEqualTo(
                            IntStream.range(0, 200).mapToObj(Integer::toString).toList());
            assertThat(copies(two)).isEmpty();
        }
    }

    /// The copy has taken its place, and the old folder is still there.
    @Test
    void aMoveThatWasKilledInItsLastStepIsFinished() throws ExecutionException, InterruptedException, IOException {
        try (var broker = broker()) {
            createTopic(broker);
            writeOneEach(broker);
        }
        var partition = new TopicPartition(TOPIC, partitionsIn(one).getFirst());
        var id = new io.highwater.broker.protocol.TopicPartition(TOPIC, partition.partition());
        try (var target = LogDirectory.open(new SystemDisk(), two)) {
            Path copy = target.createCopy(id, Uuid.ZERO, new SplittableRandom(1));
            try (var files = Files.list(one.resolve(id.toString()))) {
                for (Path file : files.toList()) {
                    Files.copy(file, copy.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
                }
            }
            target.adopt(id, copy);
        }

        try (var broker = broker()) {
            assertThat(partitionsIn(one)).doesNotContain(partition.partition());
            assertThat(partitionsIn(two)).contains(partition.partition());
            assertThat(ProducerConsumerIT.values(broker.read(partition, 1)))
                    .containsExactly("value " + partition.partition());
        }
    }

    @Test
    void aDeletedTopicTakesTheCopyOfItsReplicaAlong() throws ExecutionException, InterruptedException, IOException {
        try (var broker = broker();
                var admin = broker.admin()) {
            createTopic(broker);
            writeOneEach(broker);
            int moved = partitionsIn(one).getFirst();
            limitMoves(admin, 1);
            admin.alterReplicaLogDirs(Map.of(new TopicPartitionReplica(TOPIC, moved, 1), two.toString()))
                    .all()
                    .get();
            await().atMost(PATIENCE).until(() -> copies(two).stream().anyMatch(LogDirectoriesIT::hasRecords));

            admin.deleteTopics(List.of(TOPIC)).all().get();

            await().atMost(PATIENCE).until(() -> copies(two).isEmpty());
        }
    }

    private static void write(KafkaProducer<String, String> producer, TopicPartition partition, int from, int to) {
        for (int number = from; number < to; number++) {
            var _ = producer.send(
                    new ProducerRecord<>(partition.topic(), partition.partition(), null, Integer.toString(number)));
        }
        producer.flush();
    }

    private static List<Path> copies(Path directory) throws IOException {
        try (var entries = Files.list(directory)) {
            return entries.filter(path -> path.toString().endsWith("-future")).toList();
        }
    }

    private static boolean hasRecords(Path folder) {
        return folder.resolve("00000000000000000000.log").toFile().length() > 0;
    }

    @Test
    void aGroupKeepsItsOffsetsWhenTheirPartitionMoves() throws ExecutionException, InterruptedException {
        try (var broker = broker();
                var admin = broker.admin();
                var consumer = broker.consumer(Map.of("group.id", "readers"))) {
            createTopic(broker);
            var partition = new TopicPartition(TOPIC, 0);
            consumer.assign(List.of(partition));
            consumer.commitSync(Map.of(partition, new OffsetAndMetadata(5)));

            for (Path target : List.of(one, two)) {
                for (int number = 0; number < 2; number++) {
                    var offsets = new TopicPartitionReplica("__consumer_offsets", number, 1);
                    admin.alterReplicaLogDirs(Map.of(offsets, target.toString()))
                            .all()
                            .get();
                    await().atMost(PATIENCE)
                            .until(() -> target.toString()
                                    .equals(admin.describeReplicaLogDirs(List.of(offsets))
                                            .values()
                                            .get(offsets)
                                            .get()
                                            .getCurrentReplicaLogDir()));
                }
            }

            assertThat(consumer.committed(Set.of(partition))).containsEntry(partition, new OffsetAndMetadata(5));
            consumer.commitSync(Map.of(partition, new OffsetAndMetadata(6)));
            assertThat(consumer.committed(Set.of(partition))).containsEntry(partition, new OffsetAndMetadata(6));
        }
    }

    private static void limitMoves(Admin admin, long bytesPerSecond) throws ExecutionException, InterruptedException {
        var rate = new ConfigEntry("replica.alter.log.dirs.io.max.bytes.per.second", Long.toString(bytesPerSecond));
        admin.incrementalAlterConfigs(Map.of(
                        new ConfigResource(ConfigResource.Type.BROKER, "1"),
                        List.of(new AlterConfigOp(rate, AlterConfigOp.OpType.SET))))
                .all()
                .get();
    }

    private static boolean isFuture(RunningBroker broker, Path directory, TopicPartition partition)
            throws ExecutionException, InterruptedException {
        ReplicaInfo replica =
                describe(broker).get(directory.toString()).replicaInfos().get(partition);
        return replica != null && replica.isFuture();
    }

    @Test
    void aReplicaMovesNowhereElse() throws ExecutionException, InterruptedException {
        try (var broker = broker();
                var admin = broker.admin()) {
            createTopic(broker);
            var known = new TopicPartitionReplica(TOPIC, 0, 1);
            var unknown = new TopicPartitionReplica("nobody", 0, 1);

            var answers = admin.alterReplicaLogDirs(
                            Map.of(known, folder.resolve("three").toString(), unknown, two.toString()))
                    .values();

            assertThatThrownBy(() -> answers.get(known).get()).hasCauseInstanceOf(LogDirNotFoundException.class);
            assertThatThrownBy(() -> answers.get(unknown).get())
                    .hasCauseInstanceOf(UnknownTopicOrPartitionException.class);
        }
    }

    @Test
    void aDirectoryThatCannotBeOpenedTakesItsPartitionsOfflineUntilItIsBack()
            throws ExecutionException, InterruptedException, IOException {
        List<Integer> lost;
        try (var broker = broker()) {
            createTopic(broker);
            writeOneEach(broker);
            lost = partitionsIn(two);
        }
        Path away = folder.resolve("away");
        Files.move(two, away);
        Files.writeString(two, "a file where a folder should be");

        try (var broker = broker()) {
            assertThat(leaderless(broker)).isEqualTo(lost);
            for (int partition : partitionsIn(one)) {
                assertThat(ProducerConsumerIT.values(broker.read(new TopicPartition(TOPIC, partition), 1)))
                        .containsExactly("value " + partition);
            }
            assertThat(page(broker, "/metrics"))
                    .contains("highwater_partitions_offline %s".formatted(lost.size()))
                    .contains("highwater_log_directory_offline{directory=\"%s\"} 1".formatted(two))
                    .contains("highwater_log_directory_offline{directory=\"%s\"} 0".formatted(one));
            assertThat(page(broker, "/health")).contains(two.toString());
            assertThat(describe(broker).get(two.toString()).error()).isInstanceOf(KafkaStorageException.class);
            assertThat(describe(broker).get(one.toString()).error()).isNull();
        }
        Files.delete(two);
        Files.move(away, two);

        try (var broker = broker()) {
            assertThat(leaderless(broker)).isEmpty();
            for (int partition : lost) {
                assertThat(ProducerConsumerIT.values(broker.read(new TopicPartition(TOPIC, partition), 1)))
                        .containsExactly("value " + partition);
            }
        }
    }

    @Test
    void aDirectoryThatFailsWhileTheNodeRunsTakesItsPartitionsOfflineAndTheOthersGoOn()
            throws ExecutionException, InterruptedException, IOException {
        try (var broker = broker()) {
            createTopic(broker);
            List<Integer> lost = partitionsIn(one);
            List<Integer> kept = partitionsIn(two);
            delete(one);
            try (var producer = broker.producer(Map.of("delivery.timeout.ms", 2_000, "request.timeout.ms", 1_000))) {
                var attempt = producer.send(new ProducerRecord<>(TOPIC, lost.getFirst(), null, "lost"));

                assertThatThrownBy(() -> attempt.get(20, TimeUnit.SECONDS))
                        .rootCause()
                        .isInstanceOfAny(KafkaStorageException.class, TimeoutException.class);
                await().atMost(Duration.ofSeconds(60)).until(() -> leaderless(broker), lost::equals);
                for (int partition : kept) {
                    producer.send(new ProducerRecord<>(TOPIC, partition, null, "kept"))
                            .get();
                }
            }
            assertThat(broker.broker().failure().toCompletableFuture()).isNotDone();
        }
    }

    @Test
    void theNodeEndsWhenAllDirectoriesFailed() throws ExecutionException, InterruptedException, IOException {
        try (var broker = broker()) {
            createTopic(broker);
            var partitions =
                    List.of(partitionsIn(one).getFirst(), partitionsIn(two).getFirst());
            delete(one);
            delete(two);
            try (var producer = broker.producer(Map.of())) {
                partitions.forEach(partition -> producer.send(new ProducerRecord<>(TOPIC, partition, null, "lost")));

                await().atMost(Duration.ofSeconds(60))
                        .until(() ->
                                broker.broker().failure().toCompletableFuture().isDone());
                producer.close(Duration.ZERO);
            }
            assertThat(broker.broker().failure().toCompletableFuture().join()).contains("all log directories failed");
        }
    }

    @Test
    void withoutItsMetadataDirectoryTheNodeDoesNotStart() throws IOException {
        Files.writeString(metadata, "a file where a folder should be");

        assertThatThrownBy(this::broker).hasMessageContaining(metadata.toString());
    }

    @Test
    void aFolderOfAnUnknownTopicIsSetAside() throws ExecutionException, InterruptedException, IOException {
        try (var broker = broker()) {
            createTopic(broker);
            writeOneEach(broker);
        }
        Path stranger = Files.createDirectories(one.resolve("stranger-0"));
        Files.writeString(stranger.resolve("partition.metadata"), "version: 0\ntopic_id: AAAAAAAAAAAAAAAAAAAAZw");
        Files.write(stranger.resolve("00000000000000000000.log"), new byte[0]);
        Path known = Files.exists(one.resolve(TOPIC + "-0")) ? one : two;
        Path metadataFile = known.resolve(TOPIC + "-0").resolve("partition.metadata");
        Files.delete(metadataFile);
        Files.writeString(metadataFile, "version: 0\ntopic_id: AAAAAAAAAAAAAAAAAAAAZg");

        try (var broker = broker();
                var admin = broker.admin()) {
            try (var entries = Files.list(one)) {
                assertThat(entries.map(path -> path.getFileName().toString()))
                        .anyMatch(name -> name.startsWith("stranger-0.") && name.endsWith("-stray"));
            }
            try (var entries = Files.list(known)) {
                assertThat(entries.map(path -> path.getFileName().toString()))
                        .anyMatch(name -> name.startsWith(TOPIC + "-0.") && name.endsWith("-stray"));
            }
            assertThat(admin.listTopics().names().get()).doesNotContain("stranger");
            writeOneEach(broker);
        }
    }

    @Test
    void aSecondFolderWithoutAnIdIsSetAside() throws ExecutionException, InterruptedException, IOException {
        try (var broker = broker()) {
            createTopic(broker);
        }
        String twice = TOPIC + "-" + partitionsIn(one).getFirst();
        Files.createDirectories(two.resolve(twice));

        try (var broker = broker()) {
            writeOneEach(broker);
            assertThat(one.resolve(twice)).exists();
            assertThat(two).isDirectoryContaining("glob:**/" + twice + ".*-stray");
        }
    }

    @Test
    void aPartitionThatLiesInTwoDirectoriesIsRefused() throws ExecutionException, InterruptedException, IOException {
        try (var broker = broker()) {
            createTopic(broker);
        }
        int twice = partitionsIn(one).getFirst();
        Path id = Path.of(TOPIC + "-" + twice, "partition.metadata");
        Files.createDirectories(two.resolve(id).getParent());
        Files.copy(one.resolve(id), two.resolve(id));

        assertThatThrownBy(this::broker)
                .hasMessageContaining(TOPIC + "-" + twice)
                .hasMessageContaining(two.toString());
    }

    private static void delete(Path directory) throws IOException {
        try (var paths = Files.walk(directory)) {
            for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        }
    }
}
