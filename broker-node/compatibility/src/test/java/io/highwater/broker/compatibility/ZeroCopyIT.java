package io.highwater.broker.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.FetchSnapshotRequestData;
import org.apache.kafka.common.message.FetchSnapshotRequestData.PartitionSnapshot;
import org.apache.kafka.common.message.FetchSnapshotRequestData.SnapshotId;
import org.apache.kafka.common.message.FetchSnapshotRequestData.TopicSnapshot;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.FetchSnapshotRequest;
import org.apache.kafka.common.requests.FetchSnapshotResponse;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Records of topics leave by `sendfile`, those of a metadata snapshot are read into memory first, and the metrics tell
/// one from the other.
@Tag("full")
class ZeroCopyIT {
    private static final int RECORDS = 2_000;
    private static final int RECORD_BYTES = 1_024;
    private static final String FETCHED = "highwater_fetch_bytes_total";
    private static final String ZERO_COPY = "highwater_fetch_zero_copy_bytes_total";
    private static final Pattern SENDFILE_RESULT = Pattern.compile("sendfile(?:64)?\\b.*= (\\d+)$");

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void plaintextConsumerIsServedBySendfile(boolean isShared) throws IOException, InterruptedException {
        Command.installed("", Map.of(), List.of("strace", "-V")).succeeded();
        Path trace = directory.resolve("strace.out");
        // strace starts the broker, because Ubuntu's ptrace_scope lets a process trace only its descendants.
        var strace = List.of("strace", "-f", "--seccomp-bpf", "-e", "trace=/^sendfile", "-o", trace.toString());
        try (BrokerProcess broker = BrokerProcess.startUnder(strace, directory)) {
            produce(broker);
            if (isShared) {
                consumeShared(broker);
            } else {
                consume(broker);
            }

            assertThat(broker.metric(ZERO_COPY)).isGreaterThanOrEqualTo((double) RECORDS * RECORD_BYTES);
            assertThat(broker.metric(FETCHED)).isEqualTo(broker.metric(ZERO_COPY));
        }
        assertThat(bytesSent(trace)).isGreaterThanOrEqualTo((long) RECORDS * RECORD_BYTES);
    }

    @Test
    void aSnapshotIsFetchedByCopy() throws IOException, InterruptedException, ExecutionException {
        try (BrokerProcess broker =
                        BrokerProcess.start(directory, "metadata.log.max.record.bytes.between.snapshots=1");
                var connection = new RawConnection(broker.bootstrapServers())) {
            produce(broker);
            consume(broker);
            Path snapshots = broker.logDirectory().resolve("__cluster_metadata-0");
            await().atMost(Duration.ofSeconds(20)).until(() -> newest(snapshots).isPresent());

            // Only the newest snapshot is served, and another can be written at any moment.
            int copied = await().atMost(Duration.ofSeconds(20))
                    .until(
                            () -> fetchSnapshot(
                                    broker, connection, newest(snapshots).orElseThrow()),
                            bytes -> bytes > 0);

            assertThat(broker.metric(ZERO_COPY)).isGreaterThanOrEqualTo((double) RECORDS * RECORD_BYTES);
            assertThat(broker.metric(FETCHED) - broker.metric(ZERO_COPY)).isEqualTo(copied);
        }
    }

    private static int fetchSnapshot(BrokerProcess broker, RawConnection connection, String name)
            throws IOException, InterruptedException, ExecutionException {
        FetchSnapshotResponse response = connection.ask(snapshotRequest(broker, name));
        return response.data()
                .topics()
                .getFirst()
                .partitions()
                .getFirst()
                .unalignedRecords()
                .sizeInBytes();
    }

    /// Name of the newest snapshot, `<end offset>-<epoch>.checkpoint`.
    private static Optional<String> newest(Path folder) throws IOException {
        try (var files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(".checkpoint"))
                    .max(Comparator.naturalOrder());
        }
    }

    /// What a replica of the metadata log asks that is too far behind for the log.
    private static FetchSnapshotRequest snapshotRequest(BrokerProcess broker, String name)
            throws ExecutionException, InterruptedException {
        String[] position = name.replace(".checkpoint", "").split("-", -1);
        int leaderEpoch;
        try (var admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()))) {
            leaderEpoch =
                    (int) admin.describeMetadataQuorum().quorumInfo().get().leaderEpoch();
        }
        var snapshot = new PartitionSnapshot()
                .setPartition(0)
                .setCurrentLeaderEpoch(leaderEpoch)
                .setSnapshotId(new SnapshotId()
                        .setEndOffset(Long.parseLong(position[0]))
                        .setEpoch(Integer.parseInt(position[1])));
        return new FetchSnapshotRequest.Builder(new FetchSnapshotRequestData()
                        .setTopics(List.of(new TopicSnapshot()
                                .setName("__cluster_metadata")
                                .setPartitions(List.of(snapshot)))))
                .build(ApiKeys.FETCH_SNAPSHOT.latestVersion());
    }

    private static long bytesSent(Path trace) throws IOException {
        try (var lines = Files.lines(trace)) {
            return lines.map(SENDFILE_RESULT::matcher)
                    .filter(Matcher::find)
                    .mapToLong(matcher -> Long.parseLong(matcher.group(1)))
                    .sum();
        }
    }

    private static void produce(BrokerProcess broker) {
        try (var producer = new KafkaProducer<>(
                Map.<String, Object>of("bootstrap.servers", broker.bootstrapServers()),
                new ByteArraySerializer(),
                new ByteArraySerializer())) {
            for (int i = 0; i < RECORDS; i++) {
                producer.send(new ProducerRecord<>("zero-copy", 0, null, new byte[RECORD_BYTES]));
            }
        }
    }

    private static void consumeShared(BrokerProcess broker) {
        try (var queue = new WorkQueue(broker.bootstrapServers(), "queue")) {
            queue.configure(Map.of("share.auto.offset.reset", "earliest"));
            assertThat(queue.take(List.of("zero-copy"), RECORDS)).hasSize(RECORDS);
        }
    }

    private static void consume(BrokerProcess broker) {
        try (var consumer = new KafkaConsumer<>(
                Map.<String, Object>of("bootstrap.servers", broker.bootstrapServers()),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer())) {
            var partition = new TopicPartition("zero-copy", 0);
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            int seen = 0;
            long deadline = System.nanoTime() + Duration.ofSeconds(60).toNanos();
            while (seen < RECORDS && System.nanoTime() < deadline) {
                seen += consumer.poll(Duration.ofMillis(200)).count();
            }
            assertThat(seen).isEqualTo(RECORDS);
        }
    }
}
