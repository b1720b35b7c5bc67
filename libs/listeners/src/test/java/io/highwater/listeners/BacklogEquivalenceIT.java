package io.highwater.listeners;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.contracts.MessageType;
import io.highwater.outbox.AfterCommit;
import io.highwater.outbox.Envelope;
import io.highwater.outbox.Outbox;
import io.highwater.outbox.consume.PreparesBatches;
import io.highwater.outbox.internal.message.CurrentMessage;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.event.TransactionPhase;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.databind.json.JsonMapper;

/// Gives a seeded series of messages to one JPA handler, first one by one and then as a backlog.
@Tag("full")
class BacklogEquivalenceIT extends JpaListenerFixture {
    private static final long SEED = Long.getLong("listener.seed", 1);
    private static final int MESSAGES = 60;

    /// What the handler does with a message, after it has read the entity.
    enum Action {
        CHANGE_THE_ENTITY,
        UPDATE_BY_QUERY,
        UPDATE_BY_SQL,
        PUBLISH_AN_EVENT,
        ROLL_BACK_TO_A_SAVEPOINT,
        THROW_AFTER_THE_COMMIT,
        // The remaining ones depend on the end of the transaction, which the messages of a batch share.
        READ_IN_A_NEW_TRANSACTION,
        SET_LOCAL,
        THROW
    }

    @MessageType("Task.v1")
    record Task(String shelf, int number, Action action) {}

    record Handled(Task task, Shelf entity) {}

    /// The results of a series. The texts do not name the shelf, so that two series can be compared.
    record Outcome(int units, List<String> reads, List<String> events, List<String> callbacks) {}

    static class Keeper {
        final List<String> reads = new CopyOnWriteArrayList<>();
        final List<String> callbacks = new CopyOnWriteArrayList<>();
        final AtomicInteger completed = new AtomicInteger();

        @Autowired
        private ShelfRepository shelves;

        @Autowired
        private JdbcClient jdbc;

        @Autowired
        private Outbox outbox;

        @Autowired
        private ApplicationEventPublisher publisher;

        @Autowired
        private PlatformTransactionManager transactions;

        @KafkaListener(id = "desk", groupId = "${name}", topics = "${name}")
        void on(Task task) {
            var shelf = shelves.findById(task.shelf()).orElseThrow();
            var setting = jdbc.sql("SHOW lock_timeout").query().singleValue();
            reads.add("%s: %s by JPA, %s by SQL, %s".formatted(task.number(), shelf.units, unitsOf(task), setting));
            switch (task.action()) {
                case CHANGE_THE_ENTITY -> shelf.units += 3;
                case UPDATE_BY_QUERY -> shelves.take(task.shelf());
                case UPDATE_BY_SQL -> takeBySql(task);
                case PUBLISH_AN_EVENT -> outbox.append(task.shelf(), "in the handler", task);
                case ROLL_BACK_TO_A_SAVEPOINT -> takeAndUndo(task);
                case THROW_AFTER_THE_COMMIT -> AfterCommit.run(Keeper::fail);
                case READ_IN_A_NEW_TRANSACTION -> reads.add("committed: " + committedUnitsOf(task));
                case SET_LOCAL -> jdbc.sql("SET LOCAL lock_timeout = '1h'").update();
                case THROW -> takeBySql(task);
            }
            publisher.publishEvent(new Handled(task, shelf));
            if (task.action() == Action.THROW) {
                fail();
            } else if (task.action() != Action.THROW_AFTER_THE_COMMIT) {
                AfterCommit.run(() -> note("afterCommit", task));
            }
        }

        @TransactionalEventListener(phase = TransactionPhase.BEFORE_COMMIT)
        void beforeCommit(Handled event) {
            if (event.task().action() == Action.PUBLISH_AN_EVENT) {
                event.entity().units += 5;
                outbox.append(event.task().shelf(), "before the commit", event.task());
                AfterCommit.run(() -> note("registered late", event.task()));
                AfterCommit.run(Keeper::fail);
            }
        }

        @TransactionalEventListener(phase = TransactionPhase.AFTER_COMMIT)
        void afterCommit(Handled event) {
            note("AFTER_COMMIT", event.task());
            completed.incrementAndGet();
        }

        @TransactionalEventListener(phase = TransactionPhase.AFTER_ROLLBACK)
        void afterRollback(Handled event) {
            note("AFTER_ROLLBACK", event.task());
            completed.incrementAndGet();
        }

        private void note(String callback, Task task) {
            var current = CurrentMessage.get().map(Envelope::id).orElse("none");
            callbacks.add("%s of %s during %s".formatted(callback, task.number(), current.replace(task.shelf(), "")));
        }

        private void takeAndUndo(Task task) {
            jdbc.sql("SAVEPOINT attempt").update();
            takeBySql(task);
            outbox.append(task.shelf(), "undone", task);
            jdbc.sql("ROLLBACK TO SAVEPOINT attempt").update();
        }

        private void takeBySql(Task task) {
            jdbc.sql("UPDATE jpa_shelf SET units = units - 2 WHERE id = ?")
                    .param(task.shelf())
                    .update();
        }

        private int committedUnitsOf(Task task) {
            var inner = new TransactionTemplate(transactions);
            inner.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
            return inner.execute(_ -> unitsOf(task));
        }

        private int unitsOf(Task task) {
            return jdbc.sql("SELECT units FROM jpa_shelf WHERE id = ?")
                    .param(task.shelf())
                    .query(Integer.class)
                    .single();
        }

        private static void fail() {
            throw new IllegalStateException("no good");
        }
    }

    static class BatchKeeper extends Keeper implements PreparesBatches {
        final AtomicInteger batches = new AtomicInteger();

        @Override
        public void prepare(List<Object> messages) {
            batches.incrementAndGet();
        }
    }

    @Test
    void aBacklogGivesTheSameRowsEventsAndCallbacksAsSingleMessages() {
        var actions = actionsAmong(EnumSet.allOf(Action.class));

        jpaApplication().withBean(Keeper.class).run(application -> {
            var alone = handle(application, actions, false);
            var backlog = handle(application, actions, true);

            assertThat(backlog).as("seed %s", SEED).isEqualTo(alone);
            assertThat(alone.events()).isNotEmpty().noneMatch(event -> event.contains("undone"));
            assertThat(alone.events()).allMatch(event -> event.matches(".* of (\\d+) caused by \\1 correlated by \\1"));
            assertThat(alone.callbacks()).allMatch(callback -> callback.matches(".* of (\\d+) during \\1"));
        });
    }

    @Test
    void aPreparedBatchDiffersOnlyInTheOrderOfItsAfterCommitCallbacks() {
        var actions = actionsAmong(EnumSet.range(Action.CHANGE_THE_ENTITY, Action.THROW_AFTER_THE_COMMIT));

        jpaApplication().withBean(BatchKeeper.class).run(application -> {
            var alone = handle(application, actions, false);
            var backlog = handle(application, actions, true);

            assertThat(application.getBean(BatchKeeper.class).batches).hasPositiveValue();
            assertThat(backlog.units()).isEqualTo(alone.units());
            assertThat(backlog.reads()).isEqualTo(alone.reads());
            assertThat(backlog.events()).isEqualTo(alone.events());
            assertThat(backlog.callbacks()).containsExactlyInAnyOrderElementsOf(alone.callbacks());
        });
    }

    private static List<Action> actionsAmong(Set<Action> allowed) {
        var random = new Random(SEED);
        var choices = List.copyOf(allowed);
        var actions = IntStream.range(0, MESSAGES)
                .mapToObj(_ -> choices.get(random.nextInt(choices.size())))
                .toList();
        assertThat(actions).containsAll(allowed);
        return actions;
    }

    private Outcome handle(ApplicationContext application, List<Action> actions, boolean asBacklog) {
        var shelf = name + (asBacklog ? "-backlog" : "-alone");
        jdbc.sql("INSERT INTO jpa_shelf VALUES (?, 100)").param(shelf).update();
        var keeper = application.getBean(Keeper.class);
        keeper.reads.clear();
        keeper.callbacks.clear();
        keeper.completed.set(0);
        if (asBacklog) {
            desk(application).stop();
        }
        for (var number = 0; number < actions.size(); number++) {
            sendTask(new Task(shelf, number, actions.get(number)));
            var sent = number + 1;
            if (!asBacklog) {
                awaitThat(() -> keeper.completed.get() >= sent);
            }
        }
        desk(application).start();
        awaitThat(() -> keeper.completed.get() >= actions.size());
        return new Outcome(
                keeper.unitsOf(new Task(shelf, 0, Action.THROW)),
                List.copyOf(keeper.reads),
                eventsOf(shelf),
                List.copyOf(keeper.callbacks));
    }

    private void sendTask(Task task) {
        var record =
                new ProducerRecord<>(name, 0, new byte[1], JsonMapper.shared().writeValueAsBytes(task));
        record.headers()
                .add("ce_id", (task.shelf() + task.number()).getBytes(UTF_8))
                .add("ce_type", "Task.v1".getBytes(UTF_8));
        kafka.send(record).join();
    }

    private List<String> eventsOf(String shelf) {
        return jdbc.sql("""
            SELECT replace(format('%s of %s caused by %s correlated by %s',
                message_key, payload::jsonb ->> 'number', causation_id, correlation_id), topic, '')
            FROM outbox_event WHERE topic = ? ORDER BY created_at, ctid\
            """).param(shelf).query(String.class).list();
    }
}
