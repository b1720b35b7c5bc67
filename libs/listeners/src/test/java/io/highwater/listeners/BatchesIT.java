package io.highwater.listeners;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import io.highwater.contracts.MessageType;
import io.highwater.kafka.internal.ClusterProbe;
import io.highwater.listeners.internal.client.KafkaClients;
import io.highwater.listeners.internal.decode.CloudEventDecoder;
import io.highwater.listeners.internal.decode.Routes;
import io.highwater.listeners.internal.handle.HandlerContext;
import io.highwater.listeners.internal.handle.InboxCheck;
import io.highwater.listeners.internal.handle.Invoker;
import io.highwater.listeners.internal.handle.OutageProbe;
import io.highwater.listeners.internal.handle.TransactionalHandler;
import io.highwater.listeners.internal.lifecycle.HandlerWatchdog;
import io.highwater.listeners.internal.lifecycle.Subscriptions;
import io.highwater.listeners.internal.poll.QueueingConsumerFactory;
import io.highwater.listeners.internal.position.PositionTracker;
import io.highwater.listeners.internal.position.TopicIds;
import io.highwater.listeners.internal.queue.TurnHandler;
import io.highwater.listeners.internal.redrive.DeadLetterCleanup;
import io.highwater.listeners.internal.redrive.Redrives;
import io.highwater.listeners.internal.retry.RecordFailure;
import io.highwater.listeners.internal.retry.RetryPolicy;
import io.highwater.listeners.internal.topic.DeadLetterRetention;
import io.highwater.listeners.internal.transaction.HandlerTimeout;
import io.highwater.listeners.internal.transaction.ListenerTransactions;
import io.highwater.outbox.AfterCommit;
import io.highwater.outbox.Envelope;
import io.highwater.outbox.consume.PreparesBatches;
import io.highwater.outbox.consume.Receiver;
import io.highwater.outbox.internal.message.PayloadReader;
import io.highwater.outbox.internal.tenant.Tenancy;
import io.highwater.outbox.internal.transaction.TransactionGuard;
import io.highwater.outbox.internal.transaction.TransactionWatch;
import io.highwater.testing.TestBroker;
import io.highwater.testing.TestDatabase;
import io.micrometer.core.instrument.MeterRegistry;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.ConcurrentMessageListenerContainer;
import org.springframework.kafka.listener.ConsumerAwareRebalanceListener;
import org.springframework.transaction.PlatformTransactionManager;

/// Listeners with many records before them, and handlers that fail or take long.
@SpringBootTest(classes = TestApplication.class)
@Import(ListeningIT.Handlers.class) // One application for all.
@Tag("full")
class BatchesIT {
    static {
        TestDatabase.useForServices();
        TestBroker.useForServices();
    }

    private static final Duration PATIENCE = Duration.ofSeconds(30);

    @Autowired
    private KafkaTemplate<byte[], byte[]> kafka;

    @Autowired
    private KafkaClients clients;

    @Autowired
    @Qualifier(MessageListenerContainerFactory.NAME)
    private MessageListenerContainerFactory containers;

    @Autowired
    private MeterRegistry meters;

    @Autowired
    private JdbcClient jdbc;

    @Autowired
    private HandlerContext surroundings;

    @Autowired
    private DataSource database;

    @Autowired
    private PlatformTransactionManager transactions;

    @Autowired
    private ApplicationContext application;

    private final String topic = "batches-" + UUID.randomUUID();
    private final Deque<ConcurrentMessageListenerContainer<byte[], byte[]>> members = new ArrayDeque<>();

    /// Texts of the notes whose transactions are committed, `key:number`.
    private final List<String> handled = new CopyOnWriteArrayList<>();

    private final AtomicLong nowNs = new AtomicLong();
    private final HandlerTimeout timeout = new HandlerTimeout(Duration.ofMinutes(5), nowNs::get);
    private final List<Object> events = new CopyOnWriteArrayList<>();

    @AutoClose
    private final HandlerWatchdog watchdog = new HandlerWatchdog(timeout, events::add);

    @BeforeEach
    void createTopics() throws Exception {
        try (var admin = Admin.create(Map.of("bootstrap.servers", TestBroker.bootstrapServers()))) {
            admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1), new NewTopic(topic + "-dlt", 1, (short) 1)))
                    .all()
                    .get();
        }
    }

    @AfterEach
    void stop() {
        members.forEach(ConcurrentMessageListenerContainer::stop);
    }

    @Test
    void aListenerPreparesABatchInItsTransaction() {
        var seen = new CopyOnWriteArrayList<Object>();
        var sameTransaction = ConcurrentHashMap.<String>newKeySet();
        java.util.function.Consumer<Object> see = what -> {
            sameTransaction.add(jdbc.sql("SELECT pg_current_xact_id()::text")
                    .query(String.class)
                    .single());
            AfterCommit.run(() -> seen.add(what));
        };
        send(0, 2, 1);
        var member = containers.createContainer(new Preparing(topic, Set.of(topic), Set.of(Note.class), see));
        members.add(member);

        member.start();

        await().atMost(PATIENCE).until(() -> seen.size() == 3);
        assertThat(seen).containsExactly(List.of(new Note("0:0"), new Note("0:1")), new Note("0:0"), new Note("0:1"));
        assertThat(sameTransaction).hasSize(1);
    }

    private record Preparing(
            String group, Set<String> topics, Set<Class<?>> messages, java.util.function.Consumer<Object> see)
            implements Receiver, PreparesBatches {
        @Override
        public void prepare(List<Object> batch) {
            see.accept(batch);
        }

        @Override
        public void handle(Object message, Envelope envelope) {
            see.accept(message);
        }
    }

    @Test
    void oneThatFailsHoldsUpOnlyItsKey() {
        var attempts = new AtomicInteger();
        send(0, 30, 3);

        join(note -> {
            if (note.equals("0:3")) {
                attempts.incrementAndGet();
                throw new IllegalStateException("no good");
            }
            handle(note);
        });

        awaitHandled(29);
        assertThat(handled.subList(0, 21))
                .contains("0:0")
                .filteredOn(note -> note.startsWith("0:"))
                .hasSize(1);
        assertInOrder();
        assertThat(attempts).hasValue(4);
        assertThat(deadLetters())
                .singleElement()
                .satisfies(dead -> assertThat(dead.value()).isEqualTo(json("0:3")));
    }

    @Test
    void aDefectAfterAnOutageIsNotWaitedOut() {
        var attempts = new AtomicInteger();
        send(0, 2, 1);

        join(note -> {
            if (note.equals("0:0")) {
                throw attempts.incrementAndGet() == 1 ? diskFull() : new IllegalStateException("no good");
            }
            handle(note);
        });

        awaitHandled(1);
        assertThat(deadLetters()).hasSize(1);
    }

    @Test
    void anOutageAfterADefectUsesUpNoAttempt() {
        var attempts = new AtomicInteger();
        send(0, 1, 1);

        join(note -> {
            switch (attempts.incrementAndGet()) {
                case 1, 2 -> throw new IllegalStateException("no good");
                case 3, 4 -> throw diskFull();
                default -> handle(note);
            }
        });

        awaitHandled(1);
    }

    @Test
    void aCaughtFailureOfAStatementFailsOnlyItsMessage() {
        Invoker call = delivery -> {
            handle("note " + delivery.record().offset());
            if (delivery.record().offset() == 2) {
                assertThatRuntimeException()
                        .isThrownBy(() -> jdbc.sql("SELECT 1 / 0").query().singleValue());
            }
        };

        assertThatThrownBy(() -> everyDelivery().accept(fetch(3), call))
                .extracting(thrown -> ((RecordFailure) thrown).isOutage() ? "outage" : thrown.getMessage())
                .asString()
                .contains("exception was caught");
        assertThat(handled).containsExactly("note 0", "note 1");
    }

    @Test
    void aFailureAfterTheCommitRepeatsNothing() {
        everyDelivery().accept(fetch(2), delivery -> {
            handled.add("note " + delivery.record().offset());
            AfterCommit.run(() -> {
                throw new IllegalStateException("no good");
            });
        });

        assertThat(handled).containsExactly("note 0", "note 1");
    }

    @Test
    void anOutageIsNoticedBehindAnyException() throws SQLException {
        try (var _ = DatabaseOutage.readOnly(database)) {
            assertThatThrownBy(() -> everyDelivery().accept(fetch(1), _ -> {
                        throw new IllegalStateException("could not save");
                    }))
                    .hasFieldOrPropertyWithValue("kind", RecordFailure.Kind.OWN_OUTAGE);
        }
    }

    @Test
    void aStatementThatOutlivesItsSocketDoesNotBlockTheNextAttempt() {
        var impatient = new DriverManagerDataSource(
                TestDatabase.jdbcUrl("payments") + "?socketTimeout=1", "payments", "payments");
        var attempts = new ListenerTransactions(
                new JdbcTransactionManager(impatient),
                impatient,
                new TransactionGuard(impatient, new TransactionWatch()),
                timeout);

        assertThatRuntimeException()
                .isThrownBy(() -> attempts.execute(
                        topic,
                        "a slow statement",
                        _ -> JdbcClient.create(impatient)
                                .sql("SELECT pg_advisory_xact_lock(8), pg_sleep(600)")
                                .query()
                                .singleRow()));

        await().atMost(PATIENCE)
                .until(() -> jdbc.sql("SELECT pg_try_advisory_xact_lock(8)")
                        .query(Boolean.class)
                        .single());
    }

    @Test
    void aTimeOutOfKafkaIsAnOutageOnlyWithoutABroker() {
        var thrown = new TimeoutException("the topic is not present in the metadata");
        var withoutBroker = new OutageProbe(
                surroundings.transactions(),
                surroundings.inbox(),
                new ClusterProbe("localhost:1", Map.of()),
                Tenancy.NONE);

        assertThat(surroundings.probe().explains(topic, thrown)).isFalse();
        assertThat(withoutBroker.explains(topic, thrown)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aHandlerIsAbortedAtItsTimeLimitAndTheListenerGoesOn(boolean inTheDatabase) {
        var calls = new AtomicInteger();
        send(0, 1, 1);

        limitedMember(() -> {
                    jdbc.sql("SELECT pg_advisory_xact_lock(7)").query().singleRow();
                    if (calls.incrementAndGet() == 1) {
                        nowNs.addAndGet(Duration.ofMinutes(5).toNanos());
                        jdbc.sql("SELECT pg_sleep(?)")
                                .param(inTheDatabase ? 600 : 0)
                                .query()
                                .singleRow();
                        assertThatThrownBy(new Semaphore(0)::acquire).isInstanceOf(InterruptedException.class);
                    }
                    handle("call " + calls);
                })
                .start();

        assertThat(deadLetters()
                        .getFirst()
                        .headers()
                        .lastHeader("kafka_dlt-exception-message")
                        .value())
                .asString(UTF_8)
                .contains("handler-timeout is 300 s");
        send(1, 1, 1);
        awaitHandled(1);
        assertThat(handled).containsExactly("call 2");
    }

    @Test
    void theTimeLimitIsThatOfOneHandlerOrItsCallbacks() {
        var overdue = new CopyOnWriteArrayList<Boolean>();
        Runnable slow = () -> {
            nowNs.addAndGet(Duration.ofMinutes(3).toNanos());
            timeout.abortOverdue();
            overdue.add(Thread.interrupted());
        };
        send(0, 3, 1);

        limitedMember(() -> {
                    slow.run();
                    AfterCommit.run(slow);
                })
                .start();

        await().atMost(PATIENCE).until(() -> overdue.size() >= 6);
        assertThat(overdue).containsOnly(false);
    }

    @Test
    void handlersThatIgnoreTheAbortAreAbandonedUntilTheInstanceIsNotAlive() throws SQLException {
        var end = new Semaphore(0);
        var pool = database.unwrap(HikariDataSource.class).getHikariPoolMXBean();
        send(0, 10, 10);
        limitedMember(() -> {
                    jdbc.sql("SELECT pg_advisory_xact_lock(9)").query().singleRow();
                    end.acquireUninterruptibly();
                    handle("late");
                })
                .start();

        await().atMost(PATIENCE).until(end::hasQueuedThreads);
        nowNs.addAndGet(Duration.ofMinutes(1).toNanos());
        assertThat(health().toString()).contains("WAITING", "a slow handler", topic + "-0@0");
        for (var hung = 1; hung <= 10; hung++) {
            var count = hung;
            await().atMost(PATIENCE).until(() -> end.getQueueLength() == count);
            assertThat(health().getStatus()).isNotEqualTo(Status.DOWN);
            nowNs.addAndGet(Duration.ofMinutes(5).toNanos());
            timeout.abortOverdue();
            nowNs.addAndGet(Duration.ofSeconds(5).toNanos());
        }

        await().atMost(PATIENCE).until(() -> events.size() == 1 && pool.getActiveConnections() == 0);
        assertThat(health().toString()).contains("DOWN", "handlers hang", topic + "-0@");
        end.release(10);
        await().atMost(PATIENCE).until(() -> events.size() == 2);
        assertThat(events).extracting("state").containsExactly(LivenessState.BROKEN, LivenessState.CORRECT);
        assertThat(health().getStatus()).isEqualTo(Status.UP);
        assertThat(handled).isEmpty();
        assertThat(deadLetters()).isNotEmpty();
    }

    @Test
    void aCallbackThatHangsAfterTheCommitFailsNoMessage() {
        var end = new Semaphore(0);
        var reported = meters.counter("highwater.consumer.dead.letters", "topic", topic);
        send(0, 2, 1);
        limitedMember(() -> AfterCommit.run(end::acquireUninterruptibly)).start();
        await().atMost(PATIENCE).until(end::hasQueuedThreads);

        nowNs.addAndGet(Duration.ofMinutes(5).toNanos());
        timeout.abortOverdue();
        nowNs.addAndGet(Duration.ofSeconds(5).toNanos());

        await().atMost(PATIENCE).until(() -> end.getQueueLength() == 2);
        end.release(2);
        assertThat(reported.count()).isZero();
    }

    @Test
    void aMessageWaitsWhileASecondDatabaseIsDown() {
        var second = new DriverManagerDataSource(TestDatabase.jdbcUrl("absent"), "orders", "orders");
        var calls = new AtomicInteger();
        send(0, 1, 1);

        limitedMember(() -> {
                    calls.incrementAndGet();
                    handle(JdbcClient.create(second)
                            .sql("SELECT 'answer'")
                            .query(String.class)
                            .single());
                })
                .start();

        await().atMost(PATIENCE).until(() -> calls.get() > 2);
        assertThat(health().toString()).contains("WAITING", "a server that the group " + topic, "absent");
        assertThat(surroundings.outages().waitingFor()).isEmpty();
        second.setUrl(TestDatabase.jdbcUrl("orders"));
        awaitHandled(1);
        await().atMost(PATIENCE).until(() -> health().getStatus().equals(Status.UP));
    }

    @Test
    void aSlowHandlerKeepsItsPartition() {
        var revoked = new AtomicInteger();
        send(0, 1, 1);
        var member = member(note -> {
            LockSupport.parkNanos(Duration.ofSeconds(4).toNanos());
            handle(note);
        });
        member.getContainerProperties().getKafkaConsumerProperties().put("max.poll.interval.ms", "1500");
        member.getContainerProperties().setConsumerRebalanceListener(new ConsumerAwareRebalanceListener() {
            @Override
            public void onPartitionsLost(Consumer<?, ?> consumer, java.util.Collection<TopicPartition> partitions) {
                revoked.incrementAndGet();
            }
        });

        member.start();

        awaitHandled(1);
        send(1, 1, 1);
        awaitHandled(2);
        assertThat(revoked).hasValue(0);
    }

    @Test
    void anOutageStopsTheReadingIsMeasuredAndEndsByItself() {
        var away = new AtomicBoolean(true);
        send(0, 500, 500);

        join(note -> {
            if (away.get()) {
                throw diskFull();
            }
            handle(note);
        });

        await().atMost(PATIENCE)
                .until(() -> gauge("highwater.consumer.paused") == 1 && gauge("highwater.consumer.lag") == 500);
        away.set(false);
        awaitHandled(500);
        await().atMost(PATIENCE)
                .until(() -> gauge("highwater.consumer.paused") == 0 && gauge("highwater.consumer.lag") == 0);
    }

    @Test
    void anIdleGroupHasNoLagBehindAMarkerButNeverPassesAFailedRecord() throws Exception {
        Map<String, Object> settings =
                Map.of("bootstrap.servers", TestBroker.bootstrapServers(), "transactional.id", topic);
        try (var admin = Admin.create(settings);
                var producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(record("0", "id", json("0:0")));
            producer.flush();
            producer.commitTransaction();
            Callable<Long> position =
                    () -> admin.listConsumerGroupOffsets(topic).partitionsToOffsetAndMetadata().get().values().stream()
                            .mapToLong(OffsetAndMetadata::offset)
                            .sum();
            var away = new AtomicBoolean(true);

            join(_ -> {
                if (away.get()) {
                    throw diskFull();
                }
            });

            await().during(Duration.ofSeconds(3)).until(() -> position.call() == 0);
            away.set(false);
            await().atMost(PATIENCE).until(() -> position.call() == 2);
        }
    }

    /// The headers with the cause do not fit beside the value.
    @Test
    void aRecordTooLargeForTheDeadLettersLeavesAReference() {
        var text = "x".repeat(1_048_576 - 350);
        kafka.send(record("0", "1", text.getBytes(UTF_8))).join();
        send(0, 1, 1);

        join(this::handle);

        awaitHandled(1);
        assertThat(deadLetters()).singleElement().satisfies(dead -> {
            assertThat(dead.value()).isNull();
            assertThat(dead.headers().lastHeader("kafka_dlt-original-offset")).isNotNull();
            assertThat(dead.headers().lastHeader("ce_id")).isNotNull();
        });
    }

    /// An outage that one handler can pretend.
    private static RuntimeException diskFull() {
        return new DataAccessResourceFailureException("insert", new SQLException("no space left", "53100"));
    }

    /// Without the inbox, which would hide a second call.
    private BiConsumer<List<ConsumerRecord<byte[], byte[]>>, Invoker> everyDelivery() {
        var handler = new TransactionalHandler(
                topic,
                new CloudEventDecoder(
                        (_, _) -> Optional.of(new Routes.Route(Note.class, false)),
                        application.getBean(PayloadReader.class)),
                surroundings,
                new RetryPolicy(4),
                Optional.empty());
        var passed = application.getBean(PositionTracker.class).passedOffsets(topic, new TopicIds(Map.of()));
        return (records, invoker) -> records.forEach(record -> {
            var work = new TurnHandler.Work(List.of(record), 1, 0, false, Set.of());
            handler.handle(
                    work.records(), invoker, new InboxCheck(topic, surroundings, work, passed, Optional.empty()));
        });
    }

    /// Each with a key of its own.
    private List<ConsumerRecord<byte[], byte[]>> fetch(int count) {
        return IntStream.range(0, count)
                .mapToObj(offset -> {
                    var record = new ConsumerRecord<>(topic, 0, offset, new byte[offset], json("0:" + offset));
                    record("", "id", new byte[0]).headers().forEach(record.headers()::add);
                    return record;
                })
                .toList();
    }

    /// Its handlers have a time limit on the test's clock.
    private ConcurrentMessageListenerContainer<byte[], byte[]> limitedMember(Runnable handler) {
        var limited = new HandlerContext(
                surroundings.inbox(),
                new ListenerTransactions(
                        transactions, database, new TransactionGuard(database, new TransactionWatch()), timeout),
                surroundings.resolver(),
                surroundings.probe(),
                surroundings.outages(),
                true,
                surroundings.observations(),
                surroundings.logKeys(),
                surroundings.skipped(),
                surroundings.commands(),
                surroundings.tenants());
        var factory = new Factories(application, limited, limitedConsumers()).create("attempts=1");
        var member = factory.createContainer(new NoteReceiver(topic, topic, Note.class, _ -> handler.run()));
        members.add(member);
        return member;
    }

    private QueueingConsumerFactory.Context limitedConsumers() {
        var usual = Factories.of(application);
        return usual.with(usual.consumers().stalls(), timeout, usual.consumers().reporters())
                .consumers();
    }

    private Health health() {
        var consumers = limitedConsumers();
        var subscriptions = new Subscriptions(
                () -> null,
                PATIENCE,
                List::of,
                List::of,
                timeout,
                consumers.stalls(),
                surroundings.outages(),
                Clock.systemUTC());
        return new ListenersHealthIndicator(
                        subscriptions,
                        consumers,
                        application.getBean(DeadLetterRetention.class),
                        application.getBean(Redrives.class),
                        application.getBean(DeadLetterCleanup.class))
                .health();
    }

    private void awaitHandled(int count) {
        await().atMost(PATIENCE).until(() -> handled.size() >= count);
        assertThat(handled).doesNotHaveDuplicates().hasSize(count);
    }

    private void assertInOrder() {
        var keys = new HashSet<String>();
        handled.forEach(note -> keys.add(note.substring(0, note.indexOf(':') + 1)));
        keys.forEach(key -> assertThat(handled)
                .filteredOn(note -> note.startsWith(key))
                .isSortedAccordingTo((a, b) -> Integer.compare(number(a), number(b))));
    }

    private void handle(String note) {
        AfterCommit.run(() -> handled.add(note));
    }

    private void join(java.util.function.Consumer<String> handler) {
        member(handler).start();
    }

    private ConcurrentMessageListenerContainer<byte[], byte[]> member(java.util.function.Consumer<String> handler) {
        var member = containers.createContainer(
                new NoteReceiver(topic, topic, Note.class, note -> handler.accept(((Note) note).text())));
        members.add(member);
        return member;
    }

    private void send(int first, int count, int keys) {
        var sent = IntStream.range(first, first + count)
                .mapToObj(i -> i % keys + ":" + i)
                .map(note -> kafka.send(record(note.substring(0, note.indexOf(':')), note, json(note))))
                .toList();
        sent.forEach(java.util.concurrent.CompletableFuture::join);
    }

    private ProducerRecord<byte[], byte[]> record(String key, String id, byte[] value) {
        var record = new ProducerRecord<>(topic, 0, key.getBytes(UTF_8), value);
        record.headers().add("ce_id", id.getBytes(UTF_8)).add("ce_type", "Note.v1".getBytes(UTF_8));
        return record;
    }

    private static byte[] json(String note) {
        return "{\"text\": \"%s\"}".formatted(note).getBytes(UTF_8);
    }

    private List<ConsumerRecord<byte[], byte[]>> deadLetters() {
        var partition = new TopicPartition(topic + "-dlt", 0);
        var records = new ArrayList<ConsumerRecord<byte[], byte[]>>();
        try (var consumer = clients.consumers().createConsumer("reader", "")) {
            consumer.assign(Set.of(partition));
            consumer.seekToBeginning(Set.of(partition));
            await().atMost(PATIENCE).until(() -> {
                consumer.poll(Duration.ofMillis(100)).forEach(records::add);
                return !records.isEmpty();
            });
        }
        return records;
    }

    private double gauge(String name) {
        return meters.find(name).tag("group", topic).gauges().stream()
                .mapToDouble(gauge -> gauge.value())
                .sum();
    }

    private static int number(String note) {
        return Integer.parseInt(note.substring(note.indexOf(':') + 1));
    }

    @MessageType("Note.v1")
    record Note(String text) {}
}
