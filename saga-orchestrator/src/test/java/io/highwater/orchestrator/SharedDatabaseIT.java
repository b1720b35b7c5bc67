package io.highwater.orchestrator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.highwater.contracts.inventory.StockReserved;
import io.highwater.contracts.payments.PaymentAuthorized;
import io.highwater.outbox.Inbox;
import io.highwater.outbox.internal.message.EnvelopeReader;
import io.highwater.saga.internal.messaging.SagaMessageListener;
import io.highwater.testing.sql.Trips;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/// Crashes, restarts and two instances: what is in the database is all that counts.
@Tag("full")
class SharedDatabaseIT {
    private static final TestClock CLOCK = new TestClock();
    private static SagaService first;
    private static SagaService second;

    private final UUID order = UUID.randomUUID();

    @BeforeAll
    static void start() {
        first = SagaService.start(CLOCK);
        second = SagaService.start(CLOCK);
    }

    @AfterAll
    static void stop() {
        first.close();
        second.close();
    }

    @Test
    void anotherInstanceGoesOnAfterACrash() throws Exception {
        UUID saga;
        String reply;
        String cause;
        try (var crashed = SagaService.start(CLOCK)) {
            saga = crashed.place(order);
            cause = crashed.sent(order).getLast().id().toString();
            reply = crashed.reply(order, new StockReserved(saga, order));
        }

        // The offset was not committed yet, so the reply comes once more.
        second.receive("saga_replies", new StockReserved(saga, order), reply, cause);
        CLOCK.advance(Duration.ofSeconds(10));
        second.scan();
        second.reply(order, new PaymentAuthorized(saga, order, 1999));

        assertThat(second.sentTypes(order))
                .containsExactly("ReserveStock.v1", "AuthorizePayment.v1", "AuthorizePayment.v1", "CapturePayment.v1");
    }

    @Test
    void whatFailsBeforeTheCommitLeavesNoTraceAndIsDoneOnTheNextDelivery() {
        var saga = first.place(order);
        var cause = first.sent(order).getLast().id().toString();
        var jdbc = first.bean(JdbcClient.class);

        // Commands are written last.
        jdbc.sql("ALTER TABLE outbox_event RENAME TO hidden").update();
        try {
            assertThatThrownBy(() ->
                            first.receive("saga_replies", new StockReserved(saga, order), "reply-" + order, cause))
                    .hasStackTraceContaining("outbox_event");
        } finally {
            jdbc.sql("ALTER TABLE hidden RENAME TO outbox_event").update();
        }
        assertThat(first.sentTypes(order)).containsExactly("ReserveStock.v1");

        first.receive("saga_replies", new StockReserved(saga, order), "reply-" + order, cause);
        assertThat(first.sentTypes(order)).containsExactly("ReserveStock.v1", "AuthorizePayment.v1");
    }

    @Test
    void aStartAndAReplyTakeFiveRoundTripsEach() {
        // Both have inbox, outbox and commit. A start writes saga and timeline, and a reply reads and writes the saga.
        // In between, the test asks for the saga's id.
        new Trips(5 + 1 + 5, 3).assertTakenBy(first.bean(MeterRegistry.class), () -> {
            var placed = UUID.randomUUID();
            first.receiveTogether("saga_replies", new StockReserved(first.place(placed), placed));
        });
    }

    @Test
    void aBatchCommitsEachReplyWithItsInboxRowAndAsTheCauseOfItsCommand() {
        var orders = List.of(order, UUID.randomUUID());
        var replies = orders.stream().map(SharedDatabaseIT::stockReserved).toList();

        assertThat(first.delivery().deliverAsBatch(replies)).isEmpty();

        var group = first.bean(SagaMessageListener.class).group();
        assertThat(replies)
                .allMatch(reply ->
                        second.bean(Inbox.class).mayKnow(group, Inbox.Identity.of(EnvelopeReader.read(reply))));
        assertThat(sentForEach(orders)).hasSize(2).containsOnly("ReserveStock.v1 AuthorizePayment.v1");
        assertThat(orders.stream().map(SharedDatabaseIT::causeOfLastCommand))
                .containsExactlyElementsOf(replies.stream()
                        .map(reply ->
                                new String(reply.headers().lastHeader("ce_id").value(), UTF_8))
                        .toList());
    }

    @Test
    void aBatchWithADuplicateLeavesAllItsRepliesUntouched() {
        var handled = stockReserved(UUID.randomUUID());
        first.delivery().deliver(List.of(handled));
        var replies = List.of(stockReserved(order), handled);

        assertThat(first.delivery().deliverAsBatch(replies)).isEqualTo(replies);

        assertThat(first.sentTypes(order)).containsExactly("ReserveStock.v1");
        first.delivery().deliver(replies);
        assertThat(first.sentTypes(order)).containsExactly("ReserveStock.v1", "AuthorizePayment.v1");
    }

    @Test
    void aBatchLeavesWhatItCannotReadAndTheRestOfThatKey() {
        var behind = stockReserved(order);
        var unreadable = new ConsumerRecord<>(behind.topic(), behind.partition(), 0, behind.key(), new byte[1]);

        var left = first.delivery()
                .deliverAsBatch(List.of(
                        unreadable, behind, stockReserved(UUID.randomUUID()), stockReserved(UUID.randomUUID())));

        assertThat(left).containsExactly(unreadable, behind);
    }

    @Test
    void aBatchDoesNotWaitForAnotherOwnersInboxRow() {
        var replies = List.of(stockReserved(order), stockReserved(UUID.randomUUID()));
        var group = second.bean(SagaMessageListener.class).group();

        var left = new TransactionTemplate(second.bean(PlatformTransactionManager.class)).execute(_ -> {
            second.bean(Inbox.class).accept(group, EnvelopeReader.read(replies.getFirst()));
            return CompletableFuture.supplyAsync(
                            () -> first.delivery().deliverAsBatch(replies), Thread::startVirtualThread)
                    .orTimeout(20, TimeUnit.SECONDS) // A batch that waits would give up at the socket's 30 s.
                    .join();
        });

        assertThat(left).isEqualTo(replies);
    }

    @Test
    void aFailedBatchLeavesAllItsReplies() {
        var replies = List.of(stockReserved(order), stockReserved(UUID.randomUUID()));
        var jdbc = first.bean(JdbcClient.class);

        jdbc.sql("ALTER TABLE inbox_message RENAME TO hidden").update();
        try {
            assertThat(first.delivery().deliverAsBatch(replies)).isEqualTo(replies);
        } finally {
            jdbc.sql("ALTER TABLE hidden RENAME TO inbox_message").update();
        }

        assertThat(first.sentTypes(order)).containsExactly("ReserveStock.v1");
    }

    /// Places an order, and returns the reply to its first command.
    private static ConsumerRecord<byte[], byte[]> stockReserved(UUID order) {
        return first.replyOf(order, new StockReserved(first.place(order), order));
    }

    private static String causeOfLastCommand(UUID order) {
        return first.bean(JdbcClient.class)
                .sql("SELECT causation_id FROM outbox_event WHERE id = ?")
                .param(first.sent(order).getLast().id())
                .query(String.class)
                .single();
    }

    @Test
    void twoInstancesShareTheDueSagas() {
        var orders = Stream.generate(UUID::randomUUID).limit(200).toList();
        orders.forEach(first::place);
        CLOCK.advance(Duration.ofSeconds(10));

        CompletableFuture.allOf(
                        CompletableFuture.runAsync(first::scan),
                        CompletableFuture.runAsync(second::scan),
                        CompletableFuture.runAsync(first::scan),
                        CompletableFuture.runAsync(second::scan))
                .join();

        assertThat(sentForEach(orders)).hasSize(200).containsOnly("ReserveStock.v1 ReserveStock.v1");
    }

    @Test
    void theSameReplyAtTwoInstancesAtOnceCountsOnce() {
        var saga = first.place(order);
        var cause = first.sent(order).getLast().id().toString();

        CompletableFuture.allOf(Stream.of(first, second, first, second)
                        .map(it -> CompletableFuture.runAsync(() ->
                                it.receive("saga_replies", new StockReserved(saga, order), "reply-" + order, cause)))
                        .toArray(CompletableFuture[]::new))
                .join();

        assertThat(first.sentTypes(order)).containsExactly("ReserveStock.v1", "AuthorizePayment.v1");
    }

    @Test
    void aSagaThatAlwaysFailsKeepsNobodyWaiting() {
        var broken = first.place(order);
        first.bean(JdbcClient.class)
                .sql("UPDATE saga_instance SET data = '[]', wake_at = wake_at - interval '1 second' WHERE"
                        + " saga_id = :id")
                .param("id", broken)
                .update();
        var healthy = UUID.randomUUID();
        first.place(healthy);
        CLOCK.advance(Duration.ofSeconds(10));

        first.scan();
        first.scan();

        assertThat(first.sentTypes(order)).hasSize(1);
        assertThat(first.sentTypes(healthy)).hasSize(2);
        assertThat(failedTurns(broken)).isEqualTo(1);

        CLOCK.advance(Duration.ofSeconds(1));
        first.scan();
        assertThat(failedTurns(broken)).isEqualTo(2);
    }

    /// For each order the types of its commands.
    private static List<String> sentForEach(List<UUID> orders) {
        return first.bean(JdbcClient.class)
                .sql("""
                    SELECT string_agg(type, ' ' ORDER BY created_at) FROM outbox_event
                    WHERE subject = ANY (:orders) GROUP BY subject\
                    """)
                .param("orders", orders.stream().map(UUID::toString).toArray(String[]::new))
                .query(String.class)
                .list();
    }

    private static int failedTurns(UUID saga) {
        return first.bean(JdbcClient.class)
                .sql("SELECT failed_turns FROM saga_instance WHERE saga_id = :id")
                .param("id", saga)
                .query(Integer.class)
                .single();
    }
}
