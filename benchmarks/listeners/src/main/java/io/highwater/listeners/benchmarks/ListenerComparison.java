package io.highwater.listeners.benchmarks;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.broker.benchmarks.Figures;
import io.highwater.broker.benchmarks.Setup;
import io.highwater.listeners.benchmarks.application.Task;
import io.highwater.listeners.benchmarks.application.TaskApplication;
import io.highwater.relay.benchmarks.Database;
import io.highwater.relay.benchmarks.JavaProcess;
import java.io.File;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import tools.jackson.databind.json.JsonMapper;

/// Runs each contestant on a backlog in one partition. The first third is the warm-up, the second measures the rate,
/// and during the last the application is killed three times.
///
/// Arguments: the number of rounds, and optionally the names of contestants.
public record ListenerComparison(String servers, Database database, Figures figures) {
    private static final int KEYS = 1_000;
    private static final int KILLS = 3;

    enum Contestant {
        HIGHWATER(36_000),
        PARALLEL_CONSUMER(36_000),
        SPRING_KAFKA(1_800);

        /// Size of the backlog, which takes about a minute to process.
        private final int tasks;

        Contestant(int tasks) {
            this.tasks = tasks;
        }

        String profile() {
            return name().toLowerCase(Locale.ROOT);
        }

        String classPath() {
            var first = this == PARALLEL_CONSUMER ? "target/dependency/kafka-clients.jar" + File.pathSeparator : "";
            return first + System.getProperty("java.class.path");
        }
    }

    public static void main(String[] arguments) throws IOException, InterruptedException, ExecutionException {
        Runtime.getRuntime()
                .addShutdownHook(new Thread(
                        () -> ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly)));
        var named = Stream.of(arguments).skip(1).map(Contestant::valueOf).toList();
        var figures = new Figures();
        try (var broker = new Setup(List.of(), 1, Optional.empty()).start(System.getProperty("broker", "highwater"));
                var database = new Database()) {
            var comparison = new ListenerComparison(broker.bootstrapServers(), database, figures);
            for (var round = 1; round <= Integer.parseInt(arguments[0]); round++) {
                for (var contestant : named.isEmpty() ? List.of(Contestant.values()) : named) {
                    comparison.measure(contestant, round);
                }
            }
        }
        figures.printMedians();
    }

    private void measure(Contestant contestant, int round)
            throws IOException, InterruptedException, ExecutionException {
        var name = contestant.profile();
        var topic = name + "-" + round;
        var effects = new Effects(database.jdbc());
        var third = contestant.tasks / 3;
        effects.reset();
        send(topic, contestant.tasks, new Random(round));
        try (var application = start(contestant, topic)) {
            if (!effects.awaitTasks(2L * third)) {
                throw new IOException(name + " stands still; see target/logs");
            }
            figures.add(round, name, "rows/s", effects.rate(third, 2L * third));
            for (var kill = 1; kill <= KILLS; kill++) {
                application.killAndStart();
                effects.awaitTasks(2L * third + (long) third * kill / KILLS);
            }
        }
        var missing = contestant.tasks - effects.tasks();
        if (missing > 0 && committedOffset(topic) < contestant.tasks) {
            throw new IOException(name + " stands still after a kill; see target/logs");
        }
        figures.add(round, name, "lost rows", (double) missing);
        figures.add(round, name, "doubled rows", (double) effects.doubled());
        figures.add(round, name, "reordered rows", (double) effects.reordered());
    }

    /// Returns the offset of the group named after the topic. A missing row counts as lost only below this offset.
    private long committedOffset(String topic) throws ExecutionException, InterruptedException {
        try (var admin = Admin.create(Map.of("bootstrap.servers", servers))) {
            return admin.listConsumerGroupOffsets(topic).partitionsToOffsetAndMetadata().get().values().stream()
                    .mapToLong(OffsetAndMetadata::offset)
                    .sum();
        }
    }

    private void send(String topic, int tasks, Random random) throws ExecutionException, InterruptedException {
        Map<String, Object> client = Map.of("bootstrap.servers", servers);
        try (var admin = Admin.create(client);
                var producer = new KafkaProducer<>(client, new StringSerializer(), new StringSerializer())) {
            admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1))).all().get();
            Future<?> last = CompletableFuture.completedFuture(true);
            for (var number = 0; number < tasks; number++) {
                var task = new Task(random.nextInt(KEYS), number);
                var record = new ProducerRecord<>(
                        topic, String.valueOf(task.key()), JsonMapper.shared().writeValueAsString(task));
                record.headers()
                        .add("ce_id", String.valueOf(number).getBytes(UTF_8))
                        .add("ce_type", Task.TYPE.getBytes(UTF_8));
                last = producer.send(record);
            }
            last.get();
        }
    }

    private JavaProcess start(Contestant contestant, String topic) throws IOException {
        return new JavaProcess(
                contestant.profile(),
                false,
                List.of(
                        "-cp",
                        contestant.classPath(),
                        TaskApplication.class.getName(),
                        "--spring.config.name=tasks",
                        "--spring.profiles.active=" + contestant.profile(),
                        "--spring.datasource.url=" + database.url(),
                        "--spring.kafka.bootstrap-servers=" + servers,
                        "--topic=" + topic));
    }
}
