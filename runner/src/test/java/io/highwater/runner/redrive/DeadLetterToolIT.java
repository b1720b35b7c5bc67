package io.highwater.runner.redrive;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.highwater.broker.server.Broker;
import io.highwater.broker.server.config.BrokerConfig;
import io.highwater.kafka.deadletter.DeadLetterHeaders;
import io.highwater.kafka.deadletter.DeadLetterPurge;
import io.highwater.kafka.deadletter.DeadLetterTopics;
import io.highwater.kafka.deadletter.Ledger;
import io.highwater.kafka.deadletter.Selection;
import io.highwater.kafka.deadletter.Selection.Action;
import io.highwater.kafka.internal.AuditTopic;
import io.highwater.kafka.internal.Scan;
import io.highwater.runner.PlatformException;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// No application runs here, so a redrive stays requested.
@Tag("full")
class DeadLetterToolIT {

    @TempDir
    static Path directory;

    private static Broker broker;

    private final String topic = "orders-" + UUID.randomUUID();
    private final String deadLetters = topic + "-dlt";
    private final ByteArrayOutputStream said = new ByteArrayOutputStream();
    private long failedAtMs = System.currentTimeMillis() - 200_000;

    @AutoClose
    private final Admin admin = Admin.create(cluster());

    @AutoClose
    private final KafkaProducer<byte[], byte[]> producer =
            new KafkaProducer<>(cluster(), new ByteArraySerializer(), new ByteArraySerializer());

    @AutoClose
    private final DeadLetterTool tool =
            new DeadLetterTool(cluster(), new PrintStream(said, true, UTF_8), Duration.ZERO);

    @BeforeAll
    static void start() throws Exception {
        broker = Broker.start(BrokerConfig.of(Map.of(
                "listeners", "PLAINTEXT://127.0.0.1:0",
                "highwater.http.port", "-1",
                "log.dirs", directory.toString())));
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    @BeforeEach
    void createTopics() throws Exception {
        var forGood = Map.of("retention.ms", "-1");
        admin.createTopics(List.of(
                        new NewTopic(topic, 1, (short) 1), new NewTopic(deadLetters, 1, (short) 1).configs(forGood)))
                .all()
                .get();
        AuditTopic.create(admin, DeadLetterTopics.AUDIT);
    }

    @Test
    void aRedriveTakesExactlyWhatItsDryRunShowed() throws Exception {
        fail("bob", "reminders");
        fail("ann", "billing");
        var token = run(Action.REDRIVE, "billing", true, "").replaceAll("(?s).*--plan (\\S+).*", "$1");
        fail("cyd", "billing");

        assertThatThrownBy(() -> run(Action.REDRIVE, "", false, token)).hasMessageContaining("nothing was done");
        assertThat(run(Action.REDRIVE, "billing", false, token))
                .contains("'ann'", "1 dead letters were redriven", "1 not finished: the group billing")
                .doesNotContain("'bob'", "'cyd'");
        assertThat(read(topic)).hasSize(3);
    }

    @Test
    void aDryRunSaysWhatIsOvertakenAndWhereItCannotTell() throws Exception {
        fail("expired", "billing");
        var kept = producer.send(new ProducerRecord<>(topic, bytes("other"), bytes("")))
                        .get()
                        .offset()
                + 1;
        fail("overtaken", "billing");
        fail("overtaken", "reminders");
        admin.deleteRecords(Map.of(new TopicPartition(topic, 0), RecordsToDelete.beforeOffset(kept)))
                .all()
                .get();

        assertThat(run(Action.REDRIVE, "billing", true, ""))
                .containsSubsequence(
                        "'expired'", "left out: may be overtaken", "'overtaken'", "left out: overtaken by a later")
                .contains("2 dead letters are left out", "--overtaken", "0 dead letters would be redriven");
        assertThat(run(Action.REDRIVE_IN_ANY_ORDER, "billing", true, "")).contains("2 dead letters would be redriven");
    }

    @Test
    void aDiscardIsAuditedAndItsBytesGoWhileOlderDeadLettersWait() throws Exception {
        fail("older", "billing");
        fail("nameless", "");
        fail("secret", "reminders");
        var before = list("billing").lines().findFirst().orElseThrow().split(" " + topic)[0];

        run(Action.DISCARD, "reminders", false, "");

        assertThat(read(deadLetters)).containsExactly("older", "nameless");
        assertThat(list("")).contains(before, "'nameless'", "2 dead letters wait");
        assertThat(read(DeadLetterTopics.AUDIT))
                .filteredOn(note -> note.contains(topic))
                .singleElement()
                .asString()
                .contains("discard", "the test's reason", topic + "-0@2")
                .doesNotContain("secret");
    }

    @Test
    void aWeekAfterAPurgeTheWaitingDeadLettersLeaveTheFileOfTheDeletedOnes() throws Exception {
        fail("secret", "reminders");
        fail("waiting", "billing");
        run(Action.DISCARD, "reminders", false, "");
        var settings = new HashMap<>(cluster());
        settings.putAll(Scan.SETTINGS);
        admin.incrementalAlterConfigs(Map.of(
                        new ConfigResource(ConfigResource.Type.TOPIC, deadLetters),
                        List.of(new AlterConfigOp(
                                new ConfigEntry("message.timestamp.after.max.ms", String.valueOf(Long.MAX_VALUE)),
                                AlterConfigOp.OpType.SET))))
                .all()
                .get();

        try (var consumer = new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            var scan = new Scan(consumer, Duration.ofMinutes(1));
            for (var days : List.of(8, 16)) {
                var later = InstantSource.offset(InstantSource.system(), Duration.ofDays(days));
                new DeadLetterPurge(scan, admin, producer, later)
                        .run(deadLetters, new Ledger(List.of(deadLetters)).catchUp(scan));
            }

            assertThat(scan.wholeOf(List.of(deadLetters)).values()).containsExactly(new Scan.Range(2, 3));
        }
        assertThat(directory.resolve(deadLetters + "-0").resolve("00000000000000000002.log"))
                .exists();
    }

    @Test
    void aNoteOfVersion11StillSettlesItsDeadLetterButNoneOfALaterTopic() throws Exception {
        fail("settled", "");
        fail("waiting", "");
        producer.send(new ProducerRecord<>(DeadLetterTopics.AUDIT, bytes(deadLetters + "-0@0"), bytes("{}")))
                .get();
        producer.send(new ProducerRecord<>(DeadLetterTopics.AUDIT, 0, 1L, bytes(deadLetters + "-0@1"), bytes("{}")))
                .get();

        assertThat(list("")).contains("'waiting'", "group unknown", "1 dead letters wait");
    }

    @Test
    void aHundredThousandDeadLettersAreListedInLessMemoryThanTheyHave() throws Exception {
        var value = new byte[1_000];
        for (var offset = 0; offset < 100_000; offset++) {
            var _ = producer.send(letter("key " + offset, value, "billing", offset));
        }
        producer.flush();
        var output = directory.resolve("list.txt");

        var listing = new ProcessBuilder(
                        ProcessHandle.current().info().command().orElseThrow(),
                        "-Xmx64m",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Listing.class.getName(),
                        broker.bootstrapServers(),
                        topic)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();

        assertThat(listing.waitFor(Duration.ofMinutes(3))).isTrue();
        try (var lines = Files.lines(output)) {
            assertThat(lines.filter(line -> line.contains("dead letters") || line.contains("Error")))
                    .containsExactly("100000 dead letters wait");
        }
    }

    static final class Listing {
        private Listing() {}

        static void main(String[] arguments) throws Exception {
            var out = System.out;
            try (var tool = new DeadLetterTool(Map.of("bootstrap.servers", arguments[0]), out, Duration.ZERO)) {
                tool.list(arguments[1], "", "");
            }
        }
    }

    @Test
    void aTopicWithoutDeadLettersIsNamed() {
        assertThatThrownBy(() -> tool.find("ordres"))
                .isInstanceOf(PlatformException.class)
                .hasMessageContaining("'ordres' has no dead letters");
    }

    private String run(Action action, String group, boolean isDryRun, String token) throws Exception {
        said.reset();
        tool.run(
                new Selection(action, deadLetters, group, ""),
                new DeadLetterTool.Options(isDryRun, token, "the test's reason", Duration.ZERO));
        return said.toString(UTF_8);
    }

    private String list(String group) throws Exception {
        said.reset();
        tool.list(topic, group, "");
        return said.toString(UTF_8);
    }

    /// Writes a record, and its dead letter as a listener would.
    private void fail(String key, String group) throws Exception {
        var offset = producer.send(new ProducerRecord<>(topic, bytes(key), bytes(key)))
                .get()
                .offset();
        producer.send(letter(key, bytes(key), group, offset)).get();
    }

    private ProducerRecord<byte[], byte[]> letter(String key, byte[] value, String group, long offset) {
        var letter = new ProducerRecord<>(deadLetters, 0, failedAtMs++, bytes(key), value);
        letter.headers()
                .add("kafka_dlt-original-offset", DeadLetterHeaders.bytesOf(offset))
                .add("kafka_dlt-exception-message", bytes("no such column"))
                .add(DeadLetterHeaders.GROUP, bytes(group));
        return letter;
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }

    private static Map<String, Object> cluster() {
        return Map.of("bootstrap.servers", broker.bootstrapServers());
    }

    private static List<String> read(String topic) {
        try (var consumer = new KafkaConsumer<>(cluster(), new StringDeserializer(), new StringDeserializer())) {
            var partition = new TopicPartition(topic, 0);
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            long end = consumer.endOffsets(List.of(partition)).getOrDefault(partition, 0L);
            var values = new ArrayList<String>();
            while (consumer.position(partition) < end) {
                consumer.poll(Duration.ofMillis(200)).forEach(record -> values.add(record.value()));
            }
            return values;
        }
    }
}
