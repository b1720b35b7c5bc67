package io.highwater.notification.delivery.persistence;

import io.highwater.notification.delivery.DeliveryViewRepository.Filter;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.simple.JdbcClient.StatementSpec;

/// A [Filter] as SQL conditions on the table `delivery` with the alias `d`.
record FilterConditions(List<Condition> all) {
    private record Condition(String sql, Map<String, Object> parameters) {
        Condition(String sql, String parameter, Object value) {
            this(sql, Map.of(parameter, value));
        }
    }

    static FilterConditions of(Filter filter) {
        var found = new ArrayList<Condition>();
        if (!filter.ids().isEmpty()) {
            found.add(new Condition("d.id IN (:ids)", "ids", filter.ids()));
        }
        filter.userId().ifPresent(user -> found.add(new Condition("user_id = :userId", "userId", user)));
        filter.orderId().ifPresent(order -> found.add(new Condition("order_id = :orderId", "orderId", order)));
        filter.channel()
                .ifPresent(channel -> found.add(new Condition("channel = :channel", "channel", channel.name())));
        filter.type()
                .ifPresent(type -> found.add(
                        new Condition("(event_type = :type OR starts_with(event_type, :type || '.v'))", "type", type)));
        filter.since().ifPresent(time -> found.add(new Condition("created_at >= :since", "since", timestamp(time))));
        filter.until().ifPresent(time -> found.add(new Condition("created_at < :until", "until", timestamp(time))));
        filter.beforeSeq().ifPresent(seq -> found.add(new Condition("seq < :beforeSeq", "beforeSeq", seq)));
        filter.cause().ifPresent(cause -> found.add(new Condition("""
            (SELECT strpos(lower(cause), lower(:cause)) FROM delivery_attempt a
             WHERE a.delivery_id = d.id ORDER BY number DESC LIMIT 1) > 0\
            """, "cause", cause)));
        if (!filter.statuses().isEmpty()) {
            // Statuses are inlined, because a generic plan could not use the partial index of unsent deliveries.
            var names = filter.statuses().stream()
                    .map("'%s'"::formatted)
                    .collect(Collectors.joining(", ", "status IN (", ")"));
            found.add(new Condition(names, Map.of()));
        }
        return new FilterConditions(List.copyOf(found));
    }

    /// Returns the `WHERE` clause, or an empty string if there are no conditions.
    String where() {
        return all.isEmpty() ? "" : all.stream().map(Condition::sql).collect(Collectors.joining(" AND ", "WHERE ", ""));
    }

    StatementSpec bind(StatementSpec statement) {
        var bound = statement;
        for (var condition : all) {
            bound = bound.params(condition.parameters());
        }
        return bound;
    }

    private static Object timestamp(Instant time) {
        return time.atOffset(ZoneOffset.UTC);
    }
}
