package io.highwater.broker.compatibility.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.broker.compatibility.Command;
import io.highwater.broker.compatibility.KafkaJs;
import io.highwater.broker.compatibility.matrix.Member;
import io.highwater.testing.kafka.PublishedJars;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTransactionsOptions;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the same transaction scenarios with five client libraries on three nodes. Each must report the same results as
/// on Apache Kafka, and leave the same records and offsets.
@Tag("full")
class TransactionClientsIT {
    private static final Path WORK = Path.of(System.getProperty("work.directory"));

    private final List<Driver> drivers = new ArrayList<>();
    private Subject subject;
    private Admin admin;

    private interface Step {
        void take(Driver driver) throws Exception;
    }

    @Test
    void clientsSeeWhatTheySeeOnApacheKafka(@TempDir Path directory) throws Exception {
        Map<String, List<String>> programs = programs();
        try (var cluster = new Subject(directory, 3);
                Admin client = cluster.admin()) {
            subject = cluster;
            admin = client;
            await().until(() -> admin.describeCluster().nodes().get().size() == 3);
            admin.fenceProducers(List.of("first")).all().get();
            admin.listConsumerGroupOffsets("first").all().get();
            int coordinator = admin.describeTransactions(List.of("first"))
                    .description("first")
                    .get()
                    .coordinatorId();
            createTopics(programs.keySet(), coordinator);
            for (var program : programs.entrySet()) {
                drivers.add(new Driver(program.getKey(), program.getValue(), subject.bootstrapServers(), WORK));
            }
            all(this::commitsAndAborts);
            all(this::isFenced);
            all(this::timesOut);
            failOver(subject.node(coordinator));
        } finally {
            drivers.forEach(Driver::close);
        }
        Assertions.assertAll(
                drivers.stream().map(driver -> () -> Subject.isAsRecorded(driver.name(), driver.transcript())));
    }

    /// Creates topics with partition 0 on all nodes and partition 1 only on the coordinator's node. kafkajs is
    /// exempt: with any broker, it rejects all metadata of a topic that has a partition without a leader.
    private void createTopics(Set<String> names, int coordinator) throws Exception {
        admin.createTopics(names.stream()
                        .map(name -> new NewTopic(name, 2, (short) 3))
                        .toList())
                .all()
                .get();
        var alone = Optional.of(new NewPartitionReassignment(List.of(coordinator)));
        admin.alterPartitionReassignments(names.stream()
                        .filter(name -> !name.equals("kafkajs"))
                        .collect(Collectors.toMap(name -> new TopicPartition(name, 1), _ -> alone)))
                .all()
                .get();
    }

    private void commitsAndAborts(Driver driver) throws Exception {
        driver.run("plain", "start plain 60000", "begin", "send 0 a", "send 1 b", "offset 1", "commit", "commit");
        driver.run("plain", "begin", "send 0 aborted", "send 1 aborted", "offset 2", "abort");
        driver.run("greedy", "start greedy 900001");
        observe(driver, 0, 1);
    }

    private void isFenced(Driver driver) throws Exception {
        driver.run("first", "start shared 60000", "begin", "send 0 fenced");
        driver.run("second", "start shared 60000", "begin", "send 0 fenced");
        driver.run("first", "commit");
        driver.run("third", "start shared 60000", "begin", "send 0 c", "commit");
        driver.run("second", "send 0 fenced");
        observe(driver, 0);
    }

    private void timesOut(Driver driver) throws Exception {
        driver.run("slow", "start slow 4000", "begin", "send 0 late");
        await().until(() -> state(driver, "slow") == TransactionState.COMPLETE_ABORT);
        driver.run("slow", "commit", "abort");
        observe(driver, 0);
    }

    /// Commits through a new coordinator while one of the transaction's partitions has no leader, and kills the
    /// producer before the transaction is complete.
    private void failOver(Member coordinator) throws Exception {
        all(driver -> driver.run("moved", "start moved 300000", "begin", "send 0 d", "send 1 e", "offset 3"));
        coordinator.kill();
        all(driver -> {
            await().until(() -> state(driver, "moved") == TransactionState.ONGOING);
            driver.run("moved", "send 0 on", "commit");
            driver.killAndRestart();
            observe(driver, 0);
        });
        coordinator.start();
        all(driver -> {
            await().until(() -> state(driver, "moved") == TransactionState.COMPLETE_COMMIT);
            driver.run("heir", "start moved 60000", "begin", "send 0 f", "commit");
            observe(driver, 0);
            // Apache Kafka 4.4.0 completes the transaction without this partition's marker, and its readers hang.
            if (!Subject.RECORDS) {
                assertThat(committed(driver, 1)).containsExactly("b", "e");
            }
        });
    }

    private TransactionState state(Driver driver, String id) throws Exception {
        var options = new ListTransactionsOptions()
                .timeoutMs(1_000)
                .filterOnTransactionalIdPattern("%s-%s0?".formatted(driver.name(), id));
        return await().until(() -> admin.listTransactions(options).all().get(), found -> found.size() == 1)
                .iterator()
                .next()
                .state();
    }

    /// Records the group's offset, and the committed records once no transaction is open.
    private void observe(Driver driver, int... partitions) throws Exception {
        for (int partition : partitions) {
            driver.note("partition %s has %s".formatted(partition, committed(driver, partition)));
        }
        try (var consumer = consumer(driver)) {
            var first = new TopicPartition(driver.name(), 0);
            driver.note("the group is at "
                    + consumer.committed(Set.of(first)).get(first).offset());
        }
    }

    private List<String> committed(Driver driver, int index) throws Exception {
        var partition = new TopicPartition(driver.name(), index);
        long end = admin.listOffsets(Map.of(partition, OffsetSpec.latest()))
                .partitionResult(partition)
                .get()
                .offset();
        try (var consumer = consumer(driver)) {
            consumer.assign(List.of(partition));
            consumer.seek(partition, 0);
            var values = new ArrayList<String>();
            while (consumer.position(partition) < end) {
                consumer.poll(Duration.ofMillis(50)).forEach(record -> values.add(record.value()));
            }
            return values;
        }
    }

    private KafkaConsumer<String, String> consumer(Driver driver) {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                subject.bootstrapServers(),
                "group.id",
                driver.name(),
                "enable.auto.commit",
                false,
                "fetch.max.wait.ms",
                20,
                "isolation.level",
                "read_committed");
        return new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
    }

    private void all(Step step) throws Exception {
        var steps = new LinkedHashMap<Driver, FutureTask<Void>>();
        for (Driver driver : drivers) {
            steps.put(driver, new FutureTask<>(() -> {
                step.take(driver);
                return null;
            }));
            Thread.ofPlatform().daemon().start(steps.get(driver));
        }
        for (Driver driver : drivers) {
            Assertions.assertDoesNotThrow(
                    () -> steps.get(driver).get(1, TimeUnit.MINUTES),
                    () -> driver.name() + " after " + driver.transcript());
        }
    }

    private static ConditionFactory await() {
        return Awaitility.await().atMost(Duration.ofMinutes(1)).ignoreExceptions();
    }

    private static Map<String, List<String>> programs() throws Exception {
        String classes = System.getProperty("java.class.path");
        return Map.of(
                "java", java(classes, JavaProducers.class),
                "java-3",
                        java(
                                WORK.resolve("old-client/kafka-clients.jar") + File.pathSeparator + classes,
                                JavaProducers.class),
                "spring-kafka", java(classes, SpringProducers.class),
                "kafkajs",
                        List.of(
                                "node",
                                KafkaJs.install(WORK.resolve("kafkajs-producers"))
                                        .resolve("producers.js")
                                        .toString()),
                "librdkafka", List.of(librdkafka()));
    }

    private static List<String> java(String classPath, Class<?> main) {
        return List.of(
                PublishedJars.java(), "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-cp", classPath, main.getName());
    }

    private static String librdkafka() throws Exception {
        String program = WORK.resolve("librdkafka-producers").toString();
        Command flags = Command.installed("", Map.of(), List.of("pkg-config", "--cflags", "--libs", "rdkafka"));
        Assumptions.assumeTrue(flags.exitCode() == 0 || System.getenv("CI") != null, "needs " + Command.LIBRDKAFKA);
        var compile = new ArrayList<>(List.of("cc", "-o", program, System.getProperty("librdkafka.program")));
        compile.addAll(List.of(flags.succeeded().output().strip().split(" +")));
        Command.installed("", Map.of(), compile).succeeded();
        return program;
    }
}
