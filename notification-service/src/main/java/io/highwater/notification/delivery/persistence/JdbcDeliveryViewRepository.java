package io.highwater.notification.delivery.persistence;

import io.highwater.notification.channel.AddressMasker;
import io.highwater.notification.channel.Channel;
import io.highwater.notification.delivery.Attempt;
import io.highwater.notification.delivery.Attempt.Outcome;
import io.highwater.notification.delivery.DeliveryStatus;
import io.highwater.notification.delivery.DeliveryView;
import io.highwater.notification.delivery.DeliveryViewRepository;
import io.highwater.notification.delivery.DeliveryViewRepository.Filter;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Reads a page of deliveries with one query, and all of their attempts with a second.
@Repository
class JdbcDeliveryViewRepository implements DeliveryViewRepository {
    private final JdbcClient jdbc;

    JdbcDeliveryViewRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    @Override
    public List<DeliveryView> find(Filter filter, int limit) {
        var conditions = FilterConditions.of(filter);
        var query = conditions
                .bind(jdbc.sql("SELECT * FROM delivery d " + conditions.where() + " ORDER BY seq DESC LIMIT :limit"))
                .param("limit", limit);
        var rows = query.query((row, _) -> new Row(row)).list();
        var attempts = attempts(rows.stream().map(Row::id).toList());
        return rows.stream()
                .map(row -> row.view(attempts.getOrDefault(row.id(), List.of())))
                .toList();
    }

    @Override
    public long count(DeliveryStatus status) {
        // The status is inlined, because a generic plan could not use the partial index of failed deliveries.
        return jdbc.sql("SELECT count(*) FROM delivery WHERE status = '%s'".formatted(status.name()))
                .query(Long.class)
                .single();
    }

    private Map<UUID, List<Attempt>> attempts(List<UUID> deliveries) {
        if (deliveries.isEmpty()) {
            return Map.of();
        }
        return jdbc
                .sql("SELECT * FROM delivery_attempt WHERE delivery_id IN (:ids) ORDER BY number")
                .param("ids", deliveries)
                .query((row, _) -> Map.entry(row.getObject("delivery_id", UUID.class), attempt(row)))
                .list()
                .stream()
                .collect(Collectors.groupingBy(
                        Map.Entry::getKey, Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
    }

    private static Attempt attempt(ResultSet row) throws SQLException {
        return new Attempt(
                row.getInt("number"),
                row.getObject("at", OffsetDateTime.class).toInstant(),
                Outcome.valueOf(row.getString("outcome")),
                row.getString("cause"));
    }

    private record Row(
            long seq,
            UUID id,
            UUID orderId,
            String userId,
            String eventId,
            String type,
            Channel channel,
            String address,
            DeliveryStatus status,
            Instant createdAt,
            Instant dueAt,
            int redrives) {
        Row(ResultSet row) throws SQLException {
            this(
                    row.getLong("seq"),
                    row.getObject("id", UUID.class),
                    row.getObject("order_id", UUID.class),
                    row.getString("user_id"),
                    row.getString("event_id"),
                    row.getString("event_type"),
                    Channel.valueOf(row.getString("channel")),
                    row.getString("address"),
                    DeliveryStatus.valueOf(row.getString("status")),
                    row.getObject("created_at", OffsetDateTime.class).toInstant(),
                    row.getObject("due_at", OffsetDateTime.class).toInstant(),
                    row.getInt("redrives"));
        }

        DeliveryView view(List<Attempt> attempts) {
            var sentAt = attempts.stream()
                    .filter(attempt -> attempt.outcome() == Outcome.SENT)
                    .map(Attempt::at)
                    .findFirst();
            var nextAttemptAt = switch (status) {
                case PENDING, DEAD_LETTERED, RETRYING -> Optional.of(dueAt);
                case SENT, UNDELIVERABLE, PARKED -> Optional.<Instant>empty();
            };
            var calls =
                    attempts.stream().filter(attempt -> !attempt.wasDropped()).count();
            var inDoubt = attempts.stream()
                    .anyMatch(attempt -> attempt.outcome() == Outcome.UNKNOWN && attempt.number() < calls);
            return new DeliveryView(
                    seq,
                    id,
                    orderId,
                    userId,
                    eventId,
                    type,
                    channel,
                    AddressMasker.address(channel, address),
                    status,
                    attempts,
                    createdAt,
                    sentAt,
                    nextAttemptAt,
                    inDoubt && channel.resentInDoubt(),
                    redrives);
        }
    }
}
