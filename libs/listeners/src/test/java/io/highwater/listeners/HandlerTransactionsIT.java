package io.highwater.listeners;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.zaxxer.hikari.HikariDataSource;
import io.highwater.outbox.AfterCommit;
import io.highwater.outbox.Envelope;
import io.highwater.outbox.consume.EveryDelivery;
import io.highwater.outbox.consume.PreparesBatches;
import io.highwater.outbox.consume.Receiver;
import io.highwater.outbox.internal.message.CurrentMessage;
import io.highwater.outbox.schema.SetupException;
import io.highwater.testing.TestDatabase;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.net.ConnectException;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.kafka.annotation.KafkaHandler;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.listener.KafkaListenerErrorHandler;
import org.springframework.scheduling.annotation.Async;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.TransactionTimedOutException;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/// What a handler's `@Transactional`, its exceptions and its neighbours do to the transaction of its message.
@Tag("full")
class HandlerTransactionsIT extends JpaListenerFixture {
    private static final String NAME = "${name}";

    @Autowired
    private DataSource database;

    /// Notes the calls of a test's handler, and what they have committed.
    record Journal(JdbcClient jdbc, List<String> calls, List<String> committed) {
        void call(Note note) {
            calls.add(note.key());
            AfterCommit.run(() -> committed.add(note.key()));
        }

        void noteIsolation() {
            calls.add(jdbc.sql("SHOW transaction_isolation").query(String.class).single());
        }
    }

    abstract static class Handler {
        @Autowired
        Journal journal;
    }

    @Transactional(isolation = Isolation.REPEATABLE_READ)
    @KafkaListener(groupId = NAME, topics = NAME)
    static class Isolated extends Handler {
        @KafkaHandler
        void on(Note note) {
            journal.noteIsolation();
        }

        @KafkaHandler(isDefault = true)
        @Transactional(isolation = Isolation.SERIALIZABLE)
        void onOther(String json) {
            journal.noteIsolation();
        }
    }

    @Test
    void eachMethodGetsItsOwnIsolationOrThatOfItsClass() {
        send(0, "ann");
        sendOtherType();

        applicationWith(Isolated.class).run(_ -> awaitThat(() -> calls.size() == 2));

        assertThat(calls).containsExactly("repeatable read", "serializable");
    }

    static class IsolatedReceiver extends Handler implements Receiver {
        @Value(NAME)
        private String name;

        @Override
        public String group() {
            return name;
        }

        @Override
        public Set<String> topics() {
            return Set.of(name);
        }

        @Override
        public Set<Class<?>> messages() {
            return Set.of(Note.class);
        }

        @Override
        @Transactional(isolation = Isolation.SERIALIZABLE, noRollbackFor = IllegalStateException.class)
        public void handle(Object message, Envelope envelope) {
            journal.noteIsolation();
            journal.call((Note) message);
            throw new IllegalStateException("declined");
        }
    }

    @Test
    void aReceiverGetsItsAttributesToo() {
        send(0, "ann");

        applicationWith(IsolatedReceiver.class).run(_ -> awaitThat(() -> handled.contains("ann")));

        assertThat(calls).containsExactly("serializable", "ann");
    }

    @Async
    static class AsyncReceiver extends IsolatedReceiver {}

    @Test
    void aReceiverOnAnotherThreadStopsTheStart() {
        applicationWith(AsyncReceiver.class)
                .run(application ->
                        assertThat(application).getFailure().hasMessageContainingAll("AsyncReceiver.handle", "@Async"));
    }

    static class Hasty extends Handler {
        @KafkaListener(groupId = NAME, topics = NAME)
        @Transactional(timeout = 1)
        void on(Note note) {
            journal.call(note);
            journal.jdbc().sql("SELECT pg_sleep(600)").query().listOfRows();
        }
    }

    @Test
    void theTimeoutEndsAStatement() {
        send(0, "ann");

        applicationWith(Hasty.class)
                .run(_ -> assertThat(deadLetterCauses(1))
                        .singleElement()
                        .asString()
                        .contains("pg_sleep"));

        assertThat(handled).isEmpty();
    }

    static class FailingBeforeCommit extends Handler {
        @Autowired
        private PlatformTransactionManager transactions;

        @KafkaListener(groupId = NAME, topics = NAME)
        void on(Note note) {
            journal.jdbc()
                    .sql("INSERT INTO jpa_shelf VALUES (?, 1)")
                    .param(note.key())
                    .update();
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void beforeCommit(boolean readOnly) {
                    if (note.key().startsWith("late")) {
                        throw new TransactionTimedOutException("as from a statement after the deadline");
                    }
                    if (note.key().startsWith("inner")) {
                        throw new UnexpectedRollbackException("as from an inner transaction");
                    }
                    new TransactionTemplate(transactions).executeWithoutResult(TransactionStatus::setRollbackOnly);
                }
            });
        }
    }

    /// Spring itself skips the rollback in these cases.
    @ParameterizedTest(name = "with JPA: {0}")
    @ValueSource(booleans = {true, false})
    void aFailureInACallbackBeforeTheCommitRollsBackAndFreesTheConnection(boolean withJpa) {
        var keys = Stream.of("late", "inner", "marked").map(kind -> kind + name).toList();
        send(0, keys.toArray(String[]::new));

        (withJpa ? jpaApplication() : withoutListeners("attempts=1"))
                .withBean(Journal.class, () -> new Journal(jdbc, calls, handled))
                .withBean(FailingBeforeCommit.class)
                .run(_ -> assertThat(deadLetterCauses(3))
                        .satisfiesExactly(
                                cause -> assertThat(cause).contains("deadline"),
                                cause -> assertThat(cause).contains("inner transaction"),
                                cause -> assertThat(cause).contains("rollback-only")));

        assertThat(jdbc.sql("SELECT id FROM jpa_shelf").query(String.class).list())
                .doesNotContainAnyElementsOf(keys);
        awaitThat(() ->
                database.unwrap(HikariDataSource.class).getHikariPoolMXBean().getActiveConnections() == 0);
    }

    static class Declining extends Handler {
        @KafkaListener(groupId = NAME, topics = NAME)
        @Transactional(noRollbackFor = IllegalArgumentException.class, rollbackFor = NumberFormatException.class)
        void on(Note note) throws IOException {
            journal.call(note);
            switch (note.key()) {
                case "kept" -> throw new IllegalArgumentException("declined");
                case "subclass" -> throw new NumberFormatException("no number");
                case "checked" -> throw new IOException("no answer");
                default -> {}
            }
        }
    }

    @Test
    void onlyNoRollbackForCommitsAFailedHandlerAndItsMessageIsThenDone() {
        var kept = record(0, "kept");
        kafka.send(kept).join();
        send(0, "subclass", "checked");
        kafka.send(kept).join();
        send(0, "last");

        applicationWith(Declining.class).run(_ -> awaitThat(() -> committed() == 5));

        assertThat(calls).containsExactly("kept", "subclass", "checked", "last");
        assertThat(handled).containsExactly("kept", "last");
        assertThat(deadLetterCauses(2))
                .satisfiesExactly(
                        cause -> assertThat(cause).contains("no number"),
                        cause -> assertThat(cause).contains("no answer"));
    }

    static class DecliningList extends Handler {
        @KafkaListener(groupId = NAME, topics = NAME, errorHandler = "errors")
        @Transactional(noRollbackFor = IllegalArgumentException.class)
        void on(List<Note> notes) {
            assertThat(CurrentMessage.isList()).isTrue();
            for (var note : notes) {
                journal.call(note);
                if (note.key().equals("kept")) {
                    throw new IllegalArgumentException("declined");
                }
            }
        }
    }

    @Test
    void noRollbackForLosesNoLaterMessageOfAListAndReachesTheErrorHandler() {
        send(0, "ann", "kept", "ben");
        var errors = new CopyOnWriteArrayList<String>();
        KafkaListenerErrorHandler errorHandler = (_, thrown) -> {
            errors.add(thrown.getCause().getMessage());
            throw thrown;
        };

        applicationWith(DecliningList.class)
                .withBean("errors", KafkaListenerErrorHandler.class, () -> errorHandler)
                .run(_ -> awaitThat(() -> committed() == 3));

        assertThat(handled).containsExactly("ann", "kept", "ben");
        assertThat(errors).containsExactly("declined");
    }

    static class WithNamedManager extends Handler {
        @KafkaListener(groupId = NAME, topics = NAME)
        @Transactional("named")
        void on(Note note) {
            journal.calls()
                    .add("resources: "
                            + TransactionSynchronizationManager.getResourceMap().size());
        }
    }

    @Test
    void aNamedManagerBeginsTheTransaction() {
        send(0, "ann");

        applicationWith(WithNamedManager.class)
                .withBean("named", PlatformTransactionManager.class, () -> new JdbcTransactionManager(database))
                .run(_ -> awaitThat(() -> committed() == 1));

        assertThat(calls).as("a connection, and no entity manager").containsExactly("resources: 1");
    }

    static class RequiringNew {
        @KafkaListener(groupId = NAME, topics = NAME)
        @Transactional(propagation = Propagation.REQUIRES_NEW)
        void on(Note note) {}
    }

    static class Nested {
        @KafkaListener(groupId = NAME, topics = NAME)
        @Transactional(propagation = Propagation.NESTED)
        void on(Note note) {}
    }

    static class NotSupported implements PreparesBatches {
        @Override
        public void prepare(List<Object> messages) {}

        @KafkaListener(groupId = NAME, topics = NAME)
        @Transactional(propagation = Propagation.NOT_SUPPORTED)
        void on(Note note) {}
    }

    @Transactional(readOnly = true)
    static class ReadOnly {
        @KafkaListener(groupId = NAME, topics = NAME)
        void on(Note note) {}
    }

    static class WithMissingManager {
        @KafkaListener(groupId = NAME, topics = NAME)
        @Transactional("missing")
        void on(Note note) {}
    }

    static class OnOtherThread {
        @Async
        @KafkaListener(groupId = NAME, topics = NAME)
        @Transactional
        CompletableFuture<Note> on(Note note) {
            return CompletableFuture.completedFuture(note);
        }
    }

    @KafkaListener(groupId = NAME, topics = NAME)
    static class MixedBatch implements PreparesBatches {
        @Override
        public void prepare(List<Object> messages) {}

        @KafkaHandler
        @Transactional(isolation = Isolation.SERIALIZABLE)
        void on(Note note) {}

        @KafkaHandler(isDefault = true)
        void onOther(String json) {}
    }

    static Stream<Arguments> whatCannotShareTheInboxsTransactionStopsTheStart() {
        return Stream.of(
                arguments(RequiringNew.class, "propagation REQUIRES_NEW"),
                arguments(Nested.class, "propagation NESTED"),
                arguments(NotSupported.class, "runs without a transaction"),
                arguments(ReadOnly.class, "readOnly"),
                arguments(WithNamedManager.class, "not one of the inbox's data source"),
                arguments(WithMissingManager.class, "'missing'"),
                arguments(OnOtherThread.class, "@Async"),
                arguments(MixedBatch.class, "differ in their @Transactional"));
    }

    @ParameterizedTest
    @MethodSource
    void whatCannotShareTheInboxsTransactionStopsTheStart(Class<?> listener, String reason) {
        var other = new DriverManagerDataSource(TestDatabase.jdbcUrl("orders"), "orders", "orders");

        applicationWith(listener)
                .withBean("named", PlatformTransactionManager.class, () -> new JdbcTransactionManager(other))
                .run(application -> assertThat(
                                NestedExceptionUtils.getMostSpecificCause(application.getStartupFailure()))
                        .isInstanceOf(SetupException.class)
                        .hasMessageContainingAll(listener.getSimpleName() + ".on(Note)", reason));
    }

    static class Accounts {
        @Transactional
        void debit() {
            throw new IllegalStateException("no funds");
        }

        @Transactional(propagation = Propagation.REQUIRES_NEW)
        void apart(Runnable work) {
            work.run();
        }
    }

    static class DecliningByAService extends Handler {
        @Autowired
        private Accounts accounts;

        @KafkaListener(groupId = NAME, topics = NAME, errorHandler = "errors")
        @Transactional(noRollbackFor = IllegalStateException.class)
        void on(Note note) {
            journal.call(note);
            accounts.debit();
        }
    }

    @Test
    void afterAServiceHasDoomedTheTransactionTheErrorHandlerGetsANewOneDespiteNoRollbackFor() {
        send(0, "ann");
        KafkaListenerErrorHandler errorHandler = (_, _) -> {
            AfterCommit.run(() -> handled.add("error handler"));
            return "done";
        };

        applicationWith(DecliningByAService.class)
                .withBean(Accounts.class)
                .withBean("errors", KafkaListenerErrorHandler.class, () -> errorHandler)
                .run(_ -> awaitThat(() -> committed() == 1));

        assertThat(handled).containsExactly("error handler");
    }

    static class Catching extends Handler {
        @Autowired
        private Accounts accounts;

        @Autowired
        private ShelfRepository shelves;

        @Autowired
        private PlatformTransactionManager transactions;

        @KafkaListener(groupId = NAME, topics = NAME)
        void on(Note note) {
            journal.call(note);
            ignoreFailure(() -> accounts.apart(accounts::debit)); // This dooms only the inner transaction.
            var template = new TransactionTemplate(transactions);
            ignoreFailure(
                    switch (note.key()) {
                        case "service" -> accounts::debit;
                        case "repository" -> () -> shelves.save(new Shelf());
                        case "statement" ->
                            () -> template.executeWithoutResult(_ ->
                                    journal.jdbc().sql("SELECT 1 / 0").query().listOfRows());
                        case "template" ->
                            () -> template.executeWithoutResult(_ -> List.of().getFirst());
                        default -> () -> {};
                    });
        }

        private void ignoreFailure(Runnable work) {
            try {
                work.run();
            } catch (RuntimeException e) {
                journal.calls().add("caught");
            }
        }
    }

    @Test
    void theDeadLetterNamesTheCaughtExceptionThatHasDoomedItsTransaction() {
        send(0, "service", "repository", "statement", "template", "fine");

        applicationWith(Catching.class).withBean(Accounts.class).run(_ -> awaitThat(() -> committed() == 5));

        assertThat(handled).containsExactly("fine");
        assertThat(deadLetterCauses(4))
                .satisfiesExactly(
                        cause -> assertThat(cause).contains("Accounts.debit", "IllegalStateException: no funds"),
                        cause -> assertThat(cause).contains(".save threw", "Identifier"),
                        cause -> assertThat(cause).contains("division by zero"),
                        cause -> assertThat(cause).contains("Catching.on(Note)", "TransactionTemplate"));
    }

    static class Mailer extends Handler {
        @KafkaListener(groupId = NAME, topics = NAME)
        void on(Note note) throws IOException {
            journal.call(note);
            if (note.key().equals("bad")) {
                throw new IllegalStateException("no such mailbox");
            }
            if (note.key().equals("flaky") && Collections.frequency(journal.calls(), "flaky") < 3) {
                throw new ConnectException("refused");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4})
    void aFailureRepeatsNoNeighbourAndAttemptsAreCalls(int concurrentKeys) {
        send(0, "ann", "ann", "flaky", "ben", "bad", "cem");

        mailing(Mailer.class, concurrentKeys).run(_ -> awaitThat(() -> committed() == 6));

        assertThat(calls)
                .containsExactlyInAnyOrder("ann", "ann", "ben", "cem", "flaky", "flaky", "flaky", "bad", "bad", "bad");
    }

    static class BatchMailer extends Mailer implements PreparesBatches {
        @Override
        public void prepare(List<Object> messages) {}
    }

    @Test
    void aFailingBatchRepeatsItsMessagesOnceEvenInAnOutage() {
        send(0, "ann", "flaky", "ben");

        mailing(BatchMailer.class, 1).run(_ -> awaitThat(() -> committed() == 3));

        assertThat(calls).containsExactly("ann", "flaky", "ann", "flaky", "flaky", "ben");
        assertThat(handled).containsExactly("ann", "flaky", "ben");
    }

    private ApplicationContextRunner mailing(Class<?> mailer, int concurrentKeys) {
        return applicationWith(mailer)
                .withPropertyValues(
                        "highwater.listener.attempts=3",
                        "highwater.listener.backoff.delay=10ms",
                        "highwater.listener.concurrent-keys=" + concurrentKeys,
                        "highwater.listener.outage-exceptions=java.net.ConnectException");
    }

    @EveryDelivery
    static class Repeating extends Mailer {}

    @Test
    void everyDeliveryOnASubclassAppliesToInheritedMethods() {
        sendTwice("ann");

        applicationWith(Repeating.class).run(_ -> awaitThat(() -> committed() == 2));

        assertThat(handled).containsExactly("ann", "ann");
    }

    @ParameterizedTest
    @ValueSource(classes = {Mailer.class, BatchMailer.class})
    void skippedRecordsAreCountedOnceByReason(Class<?> listener) {
        sendTwice("ann");
        sendTwice("ben");
        sendOtherType();
        send(0, "bad");

        applicationWith(listener)
                .withBean(MeterRegistry.class, () -> meters, bean -> bean.setDestroyMethodName(""))
                .run(_ -> awaitThat(() -> committed() == 6));

        assertThat(skipped("duplicate")).isEqualTo(2);
        assertThat(skipped("unknown_type")).isEqualTo(1);
    }

    private double skipped(String reason) {
        return meters.get("highwater.consumer.skipped")
                .tags("group", name, "topic", name, "reason", reason)
                .counter()
                .count();
    }

    private void sendTwice(String key) {
        var record = record(0, key);
        kafka.send(record).join();
        kafka.send(record).join();
    }

    private void sendOtherType() {
        var record = record(0, "other");
        record.headers().remove("ce_type").add("ce_type", "Other.v1".getBytes(UTF_8));
        kafka.send(record).join();
    }

    private ApplicationContextRunner applicationWith(Class<?> listener) {
        return jpaApplication()
                .withBean(Journal.class, () -> new Journal(jdbc, calls, handled))
                .withBean(listener);
    }
}
