package io.highwater.outbox;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.highwater.contracts.Externalized;
import io.highwater.contracts.MessageType;
import io.highwater.outbox.internal.message.CurrentMessage;
import io.highwater.testing.TestDatabase;
import io.micrometer.tracing.Tracer;
import io.micrometer.tracing.propagation.Propagator;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/// Tests the outbox on a real database. Appending needs no broker.
@SpringBootTest(classes = TestApplication.class)
class OutboxIT {
    static {
        TestDatabase.useForServices();
    }

    @Autowired
    private Outbox outbox;

    @Autowired
    private TransactionTemplate transactions;

    @Autowired
    private JdbcClient jdbc;

    @Autowired
    private Tracer tracer;

    @Autowired
    private Propagator propagator;

    private final ConfirmOrder command = new ConfirmOrder(UUID.randomUUID(), UUID.randomUUID());

    @Test
    void aMessageNeedsATransaction() {
        assertThatIllegalStateException()
                .isThrownBy(() -> outbox.append("order_commands", "key", command))
                .withMessageContaining("ConfirmOrder.v1")
                .withMessageContaining("transaction");
    }

    @Test
    void aMessageNeedsAType() {
        assertThatIllegalArgumentException().isThrownBy(() -> append("order_commands", "key", "just text"));
    }

    @Test
    void aMessageIsStoredWithItsTransaction() {
        var id = append("order_commands", "key", command);

        assertThat(row(id))
                .containsEntry("topic", "order_commands")
                .containsEntry("message_key", "key")
                .containsEntry("type", "ConfirmOrder.v1")
                .containsEntry("source", "/outbox-test")
                .containsEntry("subject", "key")
                .containsEntry(
                        "payload",
                        "{\"sagaId\":\"%s\",\"orderId\":\"%s\"}".formatted(command.sagaId(), command.orderId()))
                .containsEntry("traceparent", null)
                .containsEntry("correlation_id", null)
                .containsEntry("causation_id", null);
    }

    @Test
    void aMessageIsForgottenWithItsTransaction() {
        var id = transactions.execute(transaction -> {
            transaction.setRollbackOnly();
            return outbox.append("order_commands", "key", command);
        });

        assertThat(jdbc.sql("SELECT count(*) FROM outbox_event WHERE id = :id")
                        .param("id", id)
                        .query(Long.class)
                        .single())
                .isZero();
    }

    /// Appends in the same phase as a `@TransactionalEventListener(phase = BEFORE_COMMIT)`.
    @Test
    void aMessageAppendedJustBeforeTheCommitIsStored() {
        var id = UUID.randomUUID();

        transactions.executeWithoutResult(_ ->
                TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                    @Override
                    public void beforeCommit(boolean readOnly) {
                        outbox.append(OutboxMessage.of("order_commands", "key", command)
                                .withId(id));
                    }
                }));

        assertThat(row(id)).containsEntry("topic", "order_commands");
    }

    @ParameterizedTest
    @EnumSource(names = {"NESTED", "REQUIRES_NEW"})
    void theMessagesOfAnInnerTransactionShareItsFate(Propagation propagation, @Autowired DataSource database) {
        var topic = "inner-" + UUID.randomUUID();
        var template = new TransactionTemplate(new JdbcTransactionManager(database));
        template.setPropagationBehavior(propagation.value());

        template.executeWithoutResult(_ -> {
            outbox.append(topic, "outer", command);
            template.executeWithoutResult(_ -> outbox.append(topic, "inner", command));
            template.executeWithoutResult(inner -> {
                outbox.append(topic, "undone", command);
                inner.setRollbackOnly();
            });
        });

        assertThat(jdbc.sql("SELECT message_key FROM outbox_event WHERE topic = ?")
                        .param(topic)
                        .query(String.class)
                        .list())
                .containsExactlyInAnyOrder("outer", "inner");
    }

    @Test
    void aMessageBelongsToTheOneBeingHandled() {
        var cause = envelope("cause-1", "order-1");
        var id = new UUID[1];

        CurrentMessage.during(cause, () -> id[0] = append("order_commands", "key", command));

        assertThat(row(id[0])).containsEntry("correlation_id", "order-1").containsEntry("causation_id", "cause-1");
    }

    @Test
    void theLongestIdOfAMessageFitsAsCause() {
        var longest = "1".repeat(128);
        var id = new UUID[1];

        CurrentMessage.during(envelope(longest, longest), () -> id[0] = append("order_commands", "key", command));

        assertThat(row(id[0])).containsEntry("correlation_id", longest).containsEntry("causation_id", longest);
    }

    /// Upstream systems may add any number of entries to `tracestate`.
    @Test
    void aTraceStateThatIsTooLongIsLeftOut() {
        var state = IntStream.range(0, 6)
                .mapToObj(i -> "vendor" + i + "=" + "x".repeat(100))
                .collect(joining(","));

        assertThat(row(appendInTraceWith("vendor=x"))).containsEntry("tracestate", "vendor=x");
        assertThat(row(appendInTraceWith(state))).containsEntry("tracestate", null);
    }

    private UUID appendInTraceWith(String state) {
        var traceparent = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";
        var incoming = Map.of("traceparent", traceparent, "tracestate", state);
        var span = propagator.extract(incoming, Map::get).start();
        try (var _ = tracer.withSpan(span)) {
            return append("order_commands", "key", command);
        } finally {
            span.end();
        }
    }

    @Test
    void aMessageCarriesTheCurrentSpan() {
        var span = tracer.nextSpan().start();
        UUID id;
        try (var _ = tracer.withSpan(span)) {
            id = append("order_commands", "key", command);
        } finally {
            span.end();
        }

        assertThat((String) row(id).get("traceparent"))
                .startsWith("00-%s-%s"
                        .formatted(span.context().traceId(), span.context().spanId()));
    }

    @Test
    void aMessageTheBrokerWouldRefuseIsRefusedAtOnce() {
        assertThatThrownBy(() -> append("no such topic", "key", command))
                .isInstanceOf(DataIntegrityViolationException.class);
        assertThatThrownBy(() -> append("order_commands", "", command))
                .isInstanceOf(DataIntegrityViolationException.class);
    }

    @Test
    void whatCouldNotArriveIsRefused() {
        var message = OutboxMessage.of("order_commands", "key", command);

        assertThat(List.of(
                        OutboxMessage.of("__internal", "key", command),
                        OutboxMessage.of("order_commands", "key", new ConfirmOrder(null, null)),
                        message.withHeader("ce_id", "1"),
                        message.withHeader("large", "x".repeat(32_768))))
                .allSatisfy(each -> assertThatIllegalArgumentException()
                        .isThrownBy(() -> transactions.execute(_ -> outbox.append(each))));
    }

    @Test
    void anExternalizedEventSharesTheFateOfItsTransaction(@Autowired ApplicationEventPublisher events) {
        transactions.executeWithoutResult(_ -> events.publishEvent(new Shelved("kept")));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> transactions.executeWithoutResult(_ -> {
                    events.publishEvent(new Shelved("undone"));
                    events.publishEvent(new Shelved(null));
                }))
                .withMessageContaining("'shelf'");
        assertThatIllegalStateException().isThrownBy(() -> events.publishEvent(new Shelved("outside")));

        assertThat(jdbc.sql("SELECT topic, message_key FROM outbox_event WHERE type = 'Shelved.v1'")
                        .query()
                        .singleRow())
                .containsEntry("topic", "outbox-test-shelves")
                .containsEntry("message_key", "kept");
    }

    @Externalized(topic = "${spring.application.name}-shelves", key = "shelf")
    interface ShelfEvent {}

    record Shelved(String shelf) implements ShelfEvent {}

    private UUID append(String topic, String key, Object payload) {
        return transactions.execute(_ -> outbox.append(topic, key, payload));
    }

    private Map<String, Object> row(UUID id) {
        return jdbc.sql("SELECT * FROM outbox_event WHERE id = :id")
                .param("id", id)
                .query()
                .singleRow();
    }

    static Envelope envelope(String id, String correlationId) {
        var payload = "{}".getBytes(StandardCharsets.UTF_8);
        return new Envelope(
                id, "Any.v1", "/any", "", Instant.EPOCH, correlationId, "", "", "key", payload, "topic", 0, 0);
    }

    @MessageType("ConfirmOrder.v1")
    record ConfirmOrder(UUID sagaId, UUID orderId) {}
}
