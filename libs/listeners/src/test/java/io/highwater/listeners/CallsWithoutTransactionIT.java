package io.highwater.listeners;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.outbox.AfterCommit;
import io.highwater.outbox.consume.InboxEntry;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/// A handler with `NOT_SUPPORTED`, which calls another system and then commits its result with its inbox row.
@Tag("full")
class CallsWithoutTransactionIT extends JpaListenerFixture {
    static class Caller {
        private final BiConsumer<String, InboxEntry> handler;

        Caller(BiConsumer<String, InboxEntry> handler) {
            this.handler = handler;
        }

        @KafkaListener(groupId = "${name}", topics = "${name}")
        @Transactional(propagation = Propagation.NOT_SUPPORTED)
        void on(Note note, InboxEntry entry) {
            handler.accept(note.key(), entry);
        }
    }

    @Test
    void eachAttemptHasTheSameKeyAndTheResultIsStoredOnce() {
        var record = record(0, "ann");
        kafka.send(record).join();
        kafka.send(record).join();
        send(0, "ann");

        applicationWith((key, entry) -> {
                    calls.add(entry.idempotencyKey());
                    entry.commitWith(() -> {
                        store(key);
                        if (calls.size() == 1) {
                            throw new IllegalStateException("the first attempt fails");
                        }
                    });
                })
                .run(_ -> awaitThat(() -> committed() == 3));

        assertThat(calls).hasSize(3);
        assertThat(calls.get(1)).isEqualTo(calls.get(0)).isNotEqualTo(calls.get(2));
        assertThat(units()).isEqualTo(2);
    }

    @Test
    void aHandlerThatCommitsNothingIsStillCalledOnce() {
        var record = record(0, "ann");
        kafka.send(record).join();
        kafka.send(record).join();

        applicationWith((_, _) -> calls.add("active: " + TransactionSynchronizationManager.isActualTransactionActive()))
                .run(_ -> awaitThat(() -> committed() == 2));

        assertThat(calls).containsExactly("active: false");
    }

    @Test
    void aFailureAfterTheCommitIsNotRetried() throws Exception {
        send(0, "ann");

        applicationWith((key, entry) -> {
                    calls.add(key);
                    entry.commitWith(() -> store(key));
                    entry.commitWith(() -> store(key));
                })
                .run(_ -> awaitThat(() -> committed() == 1));

        assertThat(calls).hasSize(1);
        assertThat(units()).isOne();
        assertThat(deadLetterCount()).isZero();
    }

    @Test
    void theResultIsDroppedIfAnotherInstanceHasFinishedMeanwhile() {
        var record = record(0, "ann");
        var id = new String(record.headers().lastHeader("ce_id").value(), UTF_8);
        kafka.send(record).join();

        applicationWith((key, entry) -> {
                    jdbc.sql("INSERT INTO inbox_message (consumer, message_id) VALUES (?, ?)")
                            .params(name, id)
                            .update();
                    entry.commitWith(() -> store(key));
                })
                .run(_ -> awaitThat(() -> committed() == 1));

        assertThat(handled).isEmpty();
    }

    @Test
    void aCallThatHangsIsAbortedAndCannotCommit() {
        send(0, "ann");

        applicationWith((key, entry) -> {
                    await(new CountDownLatch(1));
                    entry.commitWith(() -> store(key));
                })
                .withPropertyValues("highwater.listener.handler-timeout=1s", "highwater.listener.attempts=1")
                .run(_ -> assertThat(deadLetterCauses(1))
                        .singleElement()
                        .asString()
                        .contains("handler-timeout"));

        assertThat(handled).isEmpty();
    }

    @Test
    void farMoreCallsRunAtOnceThanThePoolHasConnectionsAlsoAfterQueries() {
        var entities = new CompletableFuture<EntityManager>();
        var allCalling = new CountDownLatch(200);
        send(0, IntStream.range(0, 200).mapToObj("key-%s"::formatted).toArray(String[]::new));

        applicationWith((key, entry) -> {
                    jdbc.sql("SELECT 1").query().singleValue();
                    entities.join().createQuery("FROM Shelf WHERE id = ''").getResultList();
                    allCalling.countDown();
                    calls.add("met all others: " + await(allCalling));
                    entry.commitWith(() -> store(key));
                })
                .withPropertyValues("highwater.listener.concurrent-keys=200")
                .run(app -> {
                    entities.complete(SharedEntityManagerCreator.createSharedEntityManager(
                            app.getBean(EntityManagerFactory.class)));
                    awaitThat(() -> handled.size() == 200);
                });

        assertThat(calls).hasSize(200).containsOnly("met all others: true");
        assertThat(units()).isEqualTo(200);
    }

    private ApplicationContextRunner applicationWith(BiConsumer<String, InboxEntry> handler) {
        return jpaApplication()
                .withPropertyValues("highwater.listener.attempts=3")
                .withBean(Caller.class, () -> new Caller(handler));
    }

    private void store(String key) {
        jdbc.sql("INSERT INTO jpa_shelf VALUES (?, 1) ON CONFLICT (id) DO UPDATE SET units = jpa_shelf.units + 1")
                .param(name)
                .update();
        AfterCommit.run(() -> handled.add(key));
    }

    private int units() {
        return jdbc.sql("SELECT units FROM jpa_shelf WHERE id = ?")
                .param(name)
                .query(Integer.class)
                .single();
    }

    /// Returns false after an interrupt, like a client that swallows it.
    private static boolean await(CountDownLatch latch) {
        try {
            return latch.await(30, TimeUnit.SECONDS);
        } catch (InterruptedException _) {
            return false;
        }
    }
}
