package io.highwater.broker.compatibility.interchange;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.highwater.broker.compatibility.BrokerProcess;
import io.highwater.broker.compatibility.Command;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Checks that Apache Kafka's dump-log tool reads every file of Highwater's partitions without finding an error.
@Tag("full")
class OurFilesIT {
    private static final String DUMP = "org.apache.kafka.tools.DumpLogSegments";
    private static final Random RANDOM = new Random(20_261_124);
    private static final int RECORDS = 500;
    private static final int KEYS = 40;
    private static final int GROUPS = 10;
    private static final long SEGMENT_MS = 200;
    private static final long ROUNDS = 40;

    @TempDir
    Path directory;

    @Test
    void dumpLogFindsNothingWrongInWhatCodecsCrashesAndStopsLeave() throws Exception {
        Path data;
        try (var broker = BrokerProcess.start(directory)) {
            data = broker.logDirectory();
            createTopics(broker.bootstrapServers());
            for (String codec : List.of("none", "gzip", "snappy")) {
                write(broker.bootstrapServers(), codec);
            }
            broker.kill();
            broker.restart();
            for (String codec : List.of("lz4", "zstd")) {
                write(broker.bootstrapServers(), codec);
            }
        }

        List<Path> logs = files(data, ".log");
        List<Path> indexes = files(data, ".index", ".timeindex");
        assertThat(logs).hasSizeGreaterThan(4);
        assertThat(indexes).hasSizeGreaterThan(4);
        assertThat(files(data, ".snapshot")).isNotEmpty();
        assertNothingIsWrong(logs, indexes);
        assertThat(dump(files(data, ".snapshot", ".txnindex"))).contains("producerId: ");
    }

    @Test
    void dumpLogFindsNothingWrongInWhatCompactionLeaves() throws Exception {
        Path data;
        try (var broker =
                BrokerProcess.start(directory, "offsets.topic.num.partitions=1", "log.cleaner.backoff.ms=100")) {
            data = broker.logDirectory();
            createTopics(broker.bootstrapServers());
            try (var admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()))) {
                commit(admin, 0);
                rollEarly(admin);
                for (String codec : List.of("none", "gzip", "snappy", "lz4", "zstd")) {
                    write(broker.bootstrapServers(), codec);
                }
                commitAllRounds(admin);
                awaitCompaction(data, "__consumer_offsets", GROUPS * ROUNDS / 2);
                awaitCompaction(data, "compacted", 2 * RECORDS);
            }
        }

        assertNothingIsWrong(
                filesOf(data, List.of("compacted-0", "__consumer_offsets-0"), ".log"),
                filesOf(data, List.of("compacted-0", "__consumer_offsets-0"), ".index", ".timeindex"));
    }

    private static void assertNothingIsWrong(List<Path> logs, List<Path> indexes)
            throws IOException, InterruptedException {
        assertThat(dump(logs, "--deep-iteration")).contains("isvalid: true").doesNotContain("isvalid: false");
        assertThat(dump(indexes, "--index-sanity-check")).contains("passed sanity check");
        assertThat(dump(indexes, "--verify-index-only")).doesNotContain("offset: ");
    }

    @Test
    void committedOffsetsSurviveTheCompactionOfTheirTopic() throws Exception {
        try (var broker =
                BrokerProcess.start(directory, "offsets.topic.num.partitions=1", "log.cleaner.backoff.ms=100")) {
            try (var admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()))) {
                createTopics(broker.bootstrapServers());
                commit(admin, 0);
                rollEarly(admin);
                commitAllRounds(admin);
                awaitCompaction(broker.logDirectory(), "__consumer_offsets", GROUPS * ROUNDS / 2);
            }
            broker.kill();
            broker.restart();

            try (var admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()))) {
                for (int group = 0; group < GROUPS; group++) {
                    assertThat(admin.listConsumerGroupOffsets("group-" + group)
                                    .partitionsToOffsetAndMetadata()
                                    .get())
                            .isEqualTo(Map.of(new TopicPartition("plain", 0), new OffsetAndMetadata(ROUNDS)));
                }
            }
        }
    }

    /// Rolls `__consumer_offsets` by time, because commits are small and the active segment is never compacted.
    private static void rollEarly(Admin admin) throws ExecutionException, InterruptedException {
        var rolls =
                new AlterConfigOp(new ConfigEntry("segment.ms", Long.toString(SEGMENT_MS)), AlterConfigOp.OpType.SET);
        var cleans = new AlterConfigOp(new ConfigEntry("min.cleanable.dirty.ratio", "0"), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(Map.of(
                        new ConfigResource(ConfigResource.Type.TOPIC, "__consumer_offsets"), List.of(rolls, cleans)))
                .all()
                .get();
    }

    /// Commits all rounds, pausing before the last so that it exceeds `segment.ms` and rolls the segment.
    private static void commitAllRounds(Admin admin) throws ExecutionException, InterruptedException {
        for (long round = 1; round < ROUNDS; round++) {
            commit(admin, round);
        }
        Thread.sleep(2 * SEGMENT_MS);
        commit(admin, ROUNDS);
    }

    private static void commit(Admin admin, long offset) throws ExecutionException, InterruptedException {
        for (int group = 0; group < GROUPS; group++) {
            admin.alterConsumerGroupOffsets(
                            "group-" + group, Map.of(new TopicPartition("plain", 0), new OffsetAndMetadata(offset)))
                    .all()
                    .get();
        }
    }

    /// Waits until the topic's first partition has been compacted up to `offset`.
    private static void awaitCompaction(Path data, String topic, long offset) {
        Path checkpoint = data.resolve("cleaner-offset-checkpoint");
        await().atMost(Duration.ofMinutes(2))
                .until(() -> Files.exists(checkpoint)
                        && Files.readAllLines(checkpoint).stream()
                                .map(line -> line.split(" "))
                                .anyMatch(fields -> fields[0].equals(topic) && Long.parseLong(fields[2]) >= offset));
    }

    /// Returns dump-log's output for the files, and asserts that it reports no problem.
    private static String dump(List<Path> files, String... options) throws IOException, InterruptedException {
        var arguments = new ArrayList<>(List.of(options));
        arguments.add("--files");
        arguments.add(String.join(",", files.stream().map(Path::toString).toList()));
        String printed = Command.kafka(DUMP, arguments.toArray(String[]::new))
                .succeeded()
                .output();
        assertThat(printed).doesNotContain("Mismatch", "Found ", "Indexed offset", "Index timestamp", "Exception");
        return printed;
    }

    private static void createTopics(String address) throws ExecutionException, InterruptedException {
        Map<String, String> small = Map.of("segment.bytes", "1048576", "index.interval.bytes", "1024");
        Map<String, String> compacted =
                Map.of("segment.bytes", "1048576", "cleanup.policy", "compact", "min.cleanable.dirty.ratio", "0.01");
        try (var admin = Admin.create(Map.of("bootstrap.servers", address))) {
            admin.createTopics(List.of(
                            new NewTopic("plain", 1, (short) 1).configs(small),
                            new NewTopic("compacted", 1, (short) 1).configs(compacted)))
                    .all()
                    .get();
        }
    }

    private static void write(String address, String codec) throws ExecutionException, InterruptedException {
        Map<String, Object> settings = Map.of(
                ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, address,
                ProducerConfig.COMPRESSION_TYPE_CONFIG, codec);
        try (var producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            for (int i = 0; i < RECORDS; i++) {
                for (String topic : List.of("plain", "compacted")) {
                    byte[] key =
                            ByteBuffer.allocate(Integer.BYTES).putInt(i % KEYS).array();
                    var sent = producer.send(new ProducerRecord<>(topic, 0, key, value()));
                    if (i % 100 == 99) {
                        sent.get();
                    }
                }
            }
        }
    }

    private static byte[] value() {
        var value = new byte[1500];
        RANDOM.nextBytes(value);
        return value;
    }

    /// Returns the files of the test partitions, excluding the cluster metadata.
    private static List<Path> files(Path data, String... endings) throws IOException {
        return filesOf(data, List.of("plain-0", "compacted-0"), endings);
    }

    private static List<Path> filesOf(Path data, List<String> folders, String... endings) throws IOException {
        try (Stream<Path> files = Files.walk(data)) {
            return files.filter(file ->
                            folders.stream().anyMatch(folder -> file.getParent().endsWith(folder)))
                    .filter(file -> Stream.of(endings).anyMatch(file.toString()::endsWith))
                    .filter(OurFilesIT::isNotEmpty)
                    .sorted()
                    .toList();
        }
    }

    /// Filters out indexes without entries: they are empty files, which dump-log cannot map.
    private static boolean isNotEmpty(Path file) {
        return file.toFile().length() > 0;
    }
}
