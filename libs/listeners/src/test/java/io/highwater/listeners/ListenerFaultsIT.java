package io.highwater.listeners;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import io.highwater.contracts.MessageType;
import io.highwater.listeners.internal.client.DelegatingConsumer;
import io.highwater.listeners.internal.client.KafkaClients;
import io.highwater.listeners.internal.retry.NackException;
import io.highwater.outbox.Envelope;
import io.highwater.outbox.consume.PreparesBatches;
import io.highwater.outbox.consume.Receiver;
import io.highwater.testing.TestBroker;
import io.highwater.testing.TestDatabase;
import io.micrometer.core.instrument.MeterRegistry;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetCommitCallback;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.ConcurrentMessageListenerContainer;
import org.springframework.kafka.listener.MessageListenerContainer;
import org.springframework.util.Assert;
import tools.jackson.databind.json.JsonMapper;

/// Two instances of a listener read two topics, through a seeded mix of disturbances and bad messages. The seed decides
/// what happens and in which order; the result must be the same for any timing.
@SpringBootTest(classes = TestApplication.class)
@Import(ListeningIT.Handlers.class) // Shares one application context among the tests.
@Tag("full")
class ListenerFaultsIT {
    static {
        TestDatabase.useForServices();
        TestBroker.useForServices();
    }

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int PARTITIONS = 3;
    private static final int KEYS = 12;
    private static final int TASKS_A_ROUND = 50;
    private static final int ATTEMPTS = 2;
    private static final Duration SLOW_CALL = Duration.ofMillis(20);
    private static final Map<String, String> CONSUMER = Map.of("group.protocol", "consumer");

    /// A short session, because an instance that is stopped while joining blocks its group until the session ends.
    private static final Map<String, String> CLASSIC =
            Map.of("session.timeout.ms", "6000", "heartbeat.interval.ms", "300");

    enum Disturbance {
        RESTART,
        REBALANCE,
        STOP_INSIDE_A_POLL,
        OUTAGE,
        RESTART_IN_OUTAGE,
        REBALANCE_WHILE_RECORDS_WAIT,
        KILL_WHILE_RECORDS_WAIT,
        // The next two need concurrent keys, or a running record would block all others.
        REBALANCE_WHILE_RECORDS_RUN,
        KILL_WHILE_RECORDS_RUN
    }

    /// The handler's behavior for a message.
    enum Kind {
        GOOD(true),
        SENT_TWICE(true),
        THROWS_ONCE(true),
        /// Slow enough to outlast a rebalance's wait for it.
        SLOW_ONCE(true),
        /// Slow enough for other partitions to get their turn.
        SLOW(true),
        THROWS_SLOWLY(false),
        UNDECODABLE(false),
        THROWS(false),
        OVERFLOWS_THE_STACK(false),
        CATCHES_A_DUPLICATE(false),
        TOO_LONG_FOR_AN_INDEX(false),
        TIMES_OUT(false),
        LOSES_ITS_CONNECTION(false);

        private final boolean takesEffect;

        Kind(boolean takesEffect) {
            this.takesEffect = takesEffect;
        }
    }

    @MessageType("Task.v1")
    record Task(int number, int key, Kind kind) {}

    @Autowired
    private KafkaTemplate<byte[], byte[]> kafka;

    @Autowired
    private KafkaClients clients;

    @Autowired
    private ApplicationContext application;

    @Autowired
    private MeterRegistry meters;

    @Autowired
    private DataSource database;

    @Autowired
    private JdbcTemplate jdbc;

    private final String group = "faults-" + UUID.randomUUID();

    /// The names have one hash code, so the order of their partitions in a hash map depends on how it was filled.
    private final List<String> topics = List.of(group + "Aa", group + "BB");

    private final List<ConcurrentMessageListenerContainer<byte[], byte[]>> instances = new ArrayList<>();
    private final List<Task> tasks = new ArrayList<>();
    private final Set<Task> seen = ConcurrentHashMap.newKeySet();
    private final Map<Task, RecordMetadata> places = new ConcurrentHashMap<>();
    private final Map<MessageListenerContainer, AtomicBoolean> killed = new HashMap<>();

    /// Tasks that fail, with unlimited attempts, while they are in this set.
    private final Set<Task> held = ConcurrentHashMap.newKeySet();

    /// Tasks whose handlers block while they are in this set.
    private final Set<Task> running = ConcurrentHashMap.newKeySet();

    private final Map<TopicPartition, Long> highestCommits = new ConcurrentHashMap<>();
    private Map<String, String> protocol = CONSUMER;
    private int started;
    private int concurrentKeys = 1;
    private long recordCount;
    private volatile Runnable beforeHandler = () -> {};

    @BeforeEach
    void create() throws Exception {
        jdbc.execute("""
            DROP TABLE IF EXISTS effect, word;
            CREATE TABLE effect (place serial, number int);
            CREATE TABLE word (text text PRIMARY KEY)\
            """);
        try (var admin = Admin.create(clients.admin())) {
            admin.createTopics(topics.stream()
                            .flatMap(topic -> Stream.of(topic, topic + "-dlt"))
                            .map(topic -> new NewTopic(topic, PARTITIONS, (short) 1))
                            .toList())
                    .all()
                    .get();
        }
    }

    @AfterEach
    void end() {
        running.clear();
        stopAll();
    }

    private void stopAll() {
        instances.forEach(ConcurrentMessageListenerContainer::stop);
        instances.clear();
    }

    static Stream<Arguments> seeds() {
        return LongStream.rangeClosed(1, Long.getLong("listener.seeds", 1))
                .boxed()
                .flatMap(seed -> Stream.of(CLASSIC, CONSUMER)
                        .flatMap(protocol ->
                                Stream.of(Arguments.of(seed, protocol, 1), Arguments.of(seed, protocol, 4))));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void eachMessageTakesEffectOnceInTheOrderOfItsKeyOrIsADeadLetter(long seed, Map<String, String> settings, int keys)
            throws Exception {
        protocol = settings;
        concurrentKeys = keys;
        var random = new Random(seed);
        var disturbances = new ArrayList<>(List.of(Disturbance.values()));
        if (keys == 1) {
            disturbances.removeAll(
                    List.of(Disturbance.REBALANCE_WHILE_RECORDS_RUN, Disturbance.KILL_WHILE_RECORDS_RUN));
        }
        Collections.shuffle(disturbances, random);
        planTasks(disturbances.size() * TASKS_A_ROUND, random);

        var pool = database.unwrap(HikariDataSource.class);
        var usualTimeoutMs = pool.getConnectionTimeout();
        pool.setConnectionTimeout(250); // The duration of each attempt in an outage.
        try {
            for (var round = 0; round < disturbances.size(); round++) {
                disturb(
                        disturbances.get(round),
                        tasks.subList(round * TASKS_A_ROUND, (round + 1) * TASKS_A_ROUND),
                        random);
            }
        } finally {
            pool.setConnectionTimeout(usualTimeoutMs);
        }
        startMissing();
        awaitAllCommitted();

        var effects = jdbc.query("SELECT number FROM effect ORDER BY place", (row, _) -> tasks.get(row.getInt(1)));
        assertThat(effects.stream().collect(groupingBy(Task::key)))
                .as("effects")
                .isEqualTo(
                        tasks.stream().filter(task -> task.kind().takesEffect).collect(groupingBy(Task::key)));
        assertThat(deadLetters())
                .as("dead letters")
                .hasSameElementsAs(
                        tasks.stream().filter(task -> !task.kind().takesEffect).toList());
    }

    @Test
    void anOutageAlsoEndsForTheInstanceThatHasGivenItsRecordsAway() throws Exception {
        // The assignor sorts static members by their ids, so the second instance takes the first partitions.
        protocol = Map.of("group.instance.id", "b", "heartbeat.interval.ms", "300");
        startInstance();
        var paused = meters.get("highwater.consumer.paused").tag("group", group).gauge();
        try (var _ = DatabaseOutage.readOnly(database)) {
            send(List.of(new Task(0, 0, Kind.GOOD)));
            await().atMost(TIMEOUT).until(() -> paused.value() == 1);
            protocol = Map.of("group.instance.id", "a", "heartbeat.interval.ms", "300");
            startInstance();
            await().atMost(TIMEOUT)
                    .until(() -> instances
                            .getLast()
                            .getAssignedPartitions()
                            .contains(new TopicPartition(topics.getFirst(), 0)));
        }

        await().atMost(TIMEOUT).until(() -> paused.value() == 0);
        awaitAllCommitted();
    }

    /// Plans random tasks, with at least one of each kind.
    private void planTasks(int count, Random random) {
        var kinds = new ArrayList<>(List.of(Kind.values()));
        while (kinds.size() < count) {
            kinds.add(
                    switch (random.nextInt(40)) {
                        case 0 -> Kind.THROWS_ONCE;
                        case 1 -> Kind.UNDECODABLE;
                        case 2, 3 -> Kind.SENT_TWICE;
                        case 4, 5, 6, 7 -> Kind.SLOW;
                        default -> Kind.GOOD;
                    });
        }
        Collections.shuffle(kinds, random);
        kinds.forEach(kind -> tasks.add(new Task(tasks.size(), random.nextInt(KEYS), kind)));
    }

    private void disturb(Disturbance disturbance, List<Task> round, Random random) throws SQLException {
        switch (disturbance) {
            case RESTART -> {
                sendAndAwaitAny(round);
                instances.remove(random.nextInt(2)).stop();
            }
            case STOP_INSIDE_A_POLL -> stopInsideAPoll(round, random);
            case REBALANCE -> {
                sendAndAwaitAny(round);
                rebalance(instances.get(random.nextInt(2)));
            }
            case REBALANCE_WHILE_RECORDS_WAIT ->
                whileRecordsWait(round, () -> rebalance(instances.get(random.nextInt(2))));
            case KILL_WHILE_RECORDS_WAIT -> whileRecordsWait(round, this::killAndStartAll);
            case REBALANCE_WHILE_RECORDS_RUN -> {
                whileRecordsRun(round, () -> {
                    startInstance();
                    await().atMost(TIMEOUT)
                            .until(() ->
                                    !instances.getLast().getAssignedPartitions().isEmpty());
                });
                instances.removeLast().stop();
            }
            case KILL_WHILE_RECORDS_RUN -> whileRecordsRun(round, this::killAndStartAll);
            case OUTAGE -> {
                sendAndAwaitAny(round.subList(0, TASKS_A_ROUND / 2));
                try (var _ = outage(random)) {
                    send(round.subList(TASKS_A_ROUND / 2, TASKS_A_ROUND));
                    awaitFailures();
                }
            }
            case RESTART_IN_OUTAGE -> {
                stopAll();
                try (var _ = outage(random)) {
                    send(round);
                    startMissing();
                    awaitFailures();
                    stopAll();
                }
            }
        }
    }

    private void killAndStartAll() {
        instances.forEach(instance -> killed.get(instance).set(true));
        stopAll();
        startMissing();
    }

    /// Stops an instance from a handler. The records are sent before it starts, so that it polls many at once.
    private void stopInsideAPoll(List<Task> round, Random random) {
        stopAll();
        send(round);
        var callsLeft = new AtomicInteger(2 + random.nextInt(10));
        var stopped = new AtomicBoolean();
        beforeHandler = () -> {
            synchronized (stopped) {
                if (callsLeft.decrementAndGet() == 0) {
                    instances.getFirst().stop(() -> stopped.set(true));
                }
            }
        };
        startInstance(false); // A stop does not cut a requested batch short.
        await().atMost(TIMEOUT).untilTrue(stopped);
        assertThat(callsLeft).as("no worker takes a further record").hasValueBetween(1 - concurrentKeys, 0);
        instances.clear();
    }

    private void rebalance(MessageListenerContainer instance) {
        if (protocol.equals(CLASSIC)) {
            instance.enforceRebalance();
        } else {
            instance.stop();
            instance.start();
        }
    }

    /// Runs the disturbance while half of the keys wait, one in each partition.
    private void whileRecordsWait(List<Task> round, Runnable disturbance) {
        whileUnfinished(held, TASKS_A_ROUND, round, disturbance);
    }

    /// Each blocked record occupies a worker of its first owner, and one of the next, which waits for the inbox.
    private void whileRecordsRun(List<Task> round, Runnable disturbance) {
        whileUnfinished(running, concurrentKeys - 1, round, disturbance);
    }

    /// Checks that the other keys make progress, before the disturbance and after it.
    private void whileUnfinished(Set<Task> unfinished, int maxTasks, List<Task> round, Runnable disturbance) {
        var before = round.subList(0, TASKS_A_ROUND / 2);
        var after = round.subList(TASKS_A_ROUND / 2, TASKS_A_ROUND);
        before.stream()
                .filter(task -> task.kind() == Kind.GOOD && task.key() < KEYS / 2)
                .limit(maxTasks)
                .forEach(unfinished::add);
        startMissing();
        send(before);
        awaitOtherKeys(before);
        await().atMost(TIMEOUT).until(() -> unfinished.stream().anyMatch(this::isReached));

        disturbance.run();
        send(after);
        awaitOtherKeys(after);

        assertThat(unfinished)
                .as("unfinished records that a commit has passed")
                .noneMatch(task -> committedAt(task) > places.get(task).offset());
        unfinished.clear();
    }

    /// The commits may stop short of a running record, because earlier ones of its key can share its transaction.
    private boolean isReached(Task task) {
        return running.contains(task)
                ? seen.contains(task)
                : committedAt(task) >= places.get(task).offset();
    }

    private void awaitOtherKeys(List<Task> sent) {
        var others = sent.stream()
                .filter(task -> task.kind().takesEffect && task.key() >= KEYS / 2)
                .map(Task::number)
                .toList();
        await().atMost(TIMEOUT)
                .ignoreExceptionsInstanceOf(DataAccessException.class) // The pool may still recover from an outage.
                .until(() -> jdbc.queryForList("SELECT number FROM effect", Integer.class)
                        .containsAll(others));
    }

    private long committedAt(Task task) {
        return highestCommits.getOrDefault(
                new TopicPartition(places.get(task).topic(), places.get(task).partition()), -1L);
    }

    private DatabaseOutage outage(Random random) throws SQLException {
        return random.nextBoolean() ? DatabaseOutage.closed(database) : DatabaseOutage.readOnly(database);
    }

    private void handle(Task task, AtomicBoolean isKilled) {
        beforeHandler.run();
        var first = seen.add(task);
        if (running.contains(task)) {
            await().atMost(TIMEOUT).until(() -> !running.contains(task) || isKilled.get());
        }
        if (held.contains(task) || running.contains(task)) {
            throw new NackException(Duration.ofMillis(200));
        }
        jdbc.update("INSERT INTO effect (number) VALUES (?)", task.number());
        switch (task.kind()) {
            case GOOD, SENT_TWICE, UNDECODABLE -> {}
            case THROWS, THROWS_ONCE -> {
                if (first || task.kind() == Kind.THROWS) {
                    throw new IllegalStateException("no good");
                }
            }
            case SLOW_ONCE -> jdbc.queryForList("SELECT pg_sleep(?)", first ? 1.2 : 0);
            case SLOW, THROWS_SLOWLY -> {
                jdbc.queryForList("SELECT pg_sleep(? / 1000.0)", SLOW_CALL.toMillis());
                Assert.state(task.kind() == Kind.SLOW, "no answer");
            }
            case OVERFLOWS_THE_STACK -> throw new StackOverflowError();
            case CATCHES_A_DUPLICATE -> {
                try {
                    jdbc.execute("INSERT INTO word VALUES ('twice'), ('twice')");
                } catch (DuplicateKeyException _) {
                    // PostgreSQL has aborted the transaction all the same.
                }
            }
            case TOO_LONG_FOR_AN_INDEX ->
                jdbc.execute("INSERT INTO word SELECT string_agg(md5(n::text), '') FROM generate_series(1, 300) n");
            case TIMES_OUT -> jdbc.execute("SET LOCAL statement_timeout = 1; SELECT pg_sleep(60)");
            case LOSES_ITS_CONNECTION -> jdbc.execute("SELECT pg_terminate_backend(pg_backend_pid())");
        }
    }

    private void startMissing() {
        while (instances.size() < 2) {
            startInstance();
        }
    }

    /// Every second instance asks for batches, so that both kinds of transaction meet the disturbances.
    private void startInstance() {
        startInstance(started % 2 == 1);
    }

    private void startInstance(boolean asksForBatches) {
        started++;
        var isKilled = new AtomicBoolean();
        var consumers = new KafkaClients(clients.consumers().getConfigurationProperties(), Map.of(), true).consumers();
        consumers.addPostProcessor(consumer -> new Commits(consumer, isKilled));
        var containers = Factories.of(application).create("attempts=" + ATTEMPTS, "concurrent-keys=" + concurrentKeys);
        containers.setConsumerFactory(consumers);
        var instance = containers.createContainer(asksForBatches ? new Batches(isKilled) : new Tasks(isKilled));
        instance.getContainerProperties().getKafkaConsumerProperties().putAll(protocol);
        instances.add(instance);
        instance.start();
        killed.put(instance, isKilled);
    }

    private class Tasks implements Receiver {
        private final AtomicBoolean isKilled;

        Tasks(AtomicBoolean isKilled) {
            this.isKilled = isKilled;
        }

        @Override
        public String group() {
            return group;
        }

        @Override
        public Set<String> topics() {
            return Set.copyOf(topics);
        }

        @Override
        public Set<Class<?>> messages() {
            return Set.of(Task.class);
        }

        @Override
        public void handle(Object message, Envelope envelope) {
            ListenerFaultsIT.this.handle((Task) message, isKilled);
        }
    }

    private final class Batches extends Tasks implements PreparesBatches {
        Batches(AtomicBoolean isKilled) {
            super(isKilled);
        }

        @Override
        public void prepare(List<Object> messages) {}
    }

    /// Observes each offset commit. A killed instance commits nothing more, but does leave its group, which spares
    /// the test a session timeout.
    private final class Commits extends DelegatingConsumer<byte[], byte[]> {
        private final AtomicBoolean isKilled;

        Commits(Consumer<byte[], byte[]> consumer, AtomicBoolean isKilled) {
            super(consumer);
            this.isKilled = isKilled;
        }

        @Override
        public void commitSync(Map<TopicPartition, OffsetAndMetadata> offsets, Duration timeout) {
            super.commitSync(observed(offsets), timeout);
        }

        @Override
        public void commitAsync(Map<TopicPartition, OffsetAndMetadata> offsets, OffsetCommitCallback callback) {
            super.commitAsync(observed(offsets), callback);
        }

        private Map<TopicPartition, OffsetAndMetadata> observed(Map<TopicPartition, OffsetAndMetadata> offsets) {
            offsets.forEach((partition, offset) -> highestCommits.merge(partition, offset.offset(), Math::max));
            return isKilled.get() ? Map.of() : offsets;
        }
    }

    private void awaitFailures() {
        var paused = meters.get("highwater.consumer.paused").tag("group", group).gauge();
        await().atMost(TIMEOUT).during(Duration.ofMillis(700)).until(() -> paused.value() == 1);
    }

    private void sendAndAwaitAny(List<Task> some) {
        startMissing();
        send(some);
        await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(2)).until(() -> !Collections.disjoint(seen, some));
    }

    private void send(List<Task> some) {
        var sent = some.stream()
                .flatMap(task -> task.kind() == Kind.SENT_TWICE ? Stream.of(task, task) : Stream.of(task))
                .map(task ->
                        kafka.send(record(task)).thenAccept(result -> places.put(task, result.getRecordMetadata())))
                .toList();
        sent.forEach(CompletableFuture::join);
        recordCount += sent.size();
    }

    private ProducerRecord<byte[], byte[]> record(Task task) {
        var record = new ProducerRecord<>(
                topics.get(task.key() % topics.size()),
                task.key() % PARTITIONS,
                bytes(task.key()),
                bytes(
                        task.kind() == Kind.UNDECODABLE
                                ? "{"
                                : JsonMapper.shared().writeValueAsString(task)));
        record.headers().add("ce_id", bytes(task.number())).add("ce_type", bytes("Task.v1"));
        return record;
    }

    private static byte[] bytes(Object text) {
        return text.toString().getBytes(UTF_8);
    }

    private void awaitAllCommitted() {
        try (var admin = Admin.create(clients.admin())) {
            await().atMost(TIMEOUT).untilAsserted(() -> {
                var committed = admin.listConsumerGroupOffsets(group)
                        .partitionsToOffsetAndMetadata()
                        .get()
                        .values();
                assertThat(committed.stream()
                                .mapToLong(OffsetAndMetadata::offset)
                                .sum())
                        .isEqualTo(recordCount);
            });
        }
    }

    /// Returns the dead letters as a set, because a rebalance can cause duplicates.
    private Set<Task> deadLetters() {
        var partitions = topics.stream()
                .flatMap(topic -> IntStream.range(0, PARTITIONS).mapToObj(i -> new TopicPartition(topic + "-dlt", i)))
                .toList();
        var dead = new HashSet<Task>();
        try (var consumer = clients.consumers().createConsumer("reader", "")) {
            consumer.assign(partitions);
            var ends = consumer.endOffsets(partitions);
            while (partitions.stream().anyMatch(partition -> consumer.position(partition) < ends.get(partition))) {
                for (var record : consumer.poll(Duration.ofMillis(100))) {
                    var id = new String(record.headers().lastHeader("ce_id").value(), UTF_8);
                    dead.add(tasks.get(Integer.parseInt(id)));
                }
            }
        }
        return dead;
    }
}
