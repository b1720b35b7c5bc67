package io.highwater.notification.delivery.persistence;

import io.highwater.notification.delivery.DeliveryStatus;
import io.highwater.notification.delivery.DeliveryViewRepository.Filter;
import io.highwater.notification.delivery.deadletter.Redrive;
import io.highwater.notification.delivery.deadletter.RedriveRepository;
import io.highwater.notification.delivery.deadletter.RedriveRepository.Candidate;
import java.time.Clock;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/// Stores a row per redrive and per redriven delivery, and sets all new due times up front. A redrive therefore needs
/// no background process, and cannot be interrupted.
@Repository
class JdbcRedriveRepository implements RedriveRepository {
    private static final TypeReference<Map<String, Object>> SELECTION = new TypeReference<>() {};
    private static final TypeReference<EnumMap<DeliveryStatus, Long>> OUTCOME = new TypeReference<>() {};

    private final JdbcClient jdbc;
    private final JsonMapper json;
    private final Clock clock;

    JdbcRedriveRepository(JdbcClient jdbc, JsonMapper json, Clock clock) {
        this.jdbc = jdbc;
        this.json = json;
        this.clock = clock;
    }

    /// A delivery whose lease has expired does not count as in flight.
    @Override
    public List<Candidate> lock(Filter filter, int limit) {
        var conditions = FilterConditions.of(filter);
        return conditions
                .bind(jdbc.sql("SELECT id, status, redrives, coalesce(lease_until > :now, false) AS in_flight"
                        + " FROM delivery d " + conditions.where() + " ORDER BY seq LIMIT :limit FOR UPDATE"))
                .param("now", clock.instant().atOffset(ZoneOffset.UTC))
                .param("limit", limit)
                .query((row, _) -> new Candidate(
                        row.getObject("id", UUID.class),
                        DeliveryStatus.valueOf(row.getString("status")),
                        row.getInt("redrives"),
                        row.getBoolean("in_flight")))
                .list();
    }

    @Override
    public void discard(Redrive discard, List<UUID> deliveries) {
        jdbc.sql("""
                        UPDATE delivery SET status = 'UNDELIVERABLE', in_doubt = false
                        WHERE id = ANY (string_to_array(:ids, ',')::uuid[])\
                        """).param("ids", store(discard, deliveries)).update();
    }

    /// Returns the deliveries' ids, separated by commas.
    private String store(Redrive redrive, List<UUID> deliveries) {
        var ids = deliveries.stream().map(UUID::toString).collect(Collectors.joining(","));
        jdbc.sql("""
            INSERT INTO redrive (id, action, at, operator, reason, selection, rate_per_second)
            VALUES (:id, :action, :at, :operator, :reason, :selection, :rate)\
            """)
                .param("id", redrive.redriveId())
                .param("at", redrive.at().atOffset(ZoneOffset.UTC))
                .param("action", redrive.action().name())
                .param("operator", redrive.operator())
                .param("reason", redrive.reason())
                .param("selection", json.writeValueAsString(redrive.selection()))
                .param("rate", redrive.ratePerSecond())
                .update();
        jdbc.sql("""
            INSERT INTO redrive_delivery (redrive_id, delivery_id)
            SELECT :id, id::uuid FROM unnest(string_to_array(:ids, ',')) AS id\
            """).param("id", redrive.redriveId()).param("ids", ids).update();
        return ids;
    }

    @Override
    public void start(Redrive redrive, List<UUID> deliveries) {
        var ids = store(redrive, deliveries);
        jdbc.sql("""
                        UPDATE delivery d SET status = 'RETRYING', redrives = redrives + 1, forgiven = attempts,
                due_at = :at + (chosen.place - 1) * interval '1 second' / :rate
            FROM unnest(string_to_array(:ids, ',')) WITH ORDINALITY AS chosen (id, place)
            WHERE d.id = chosen.id::uuid\
            """)
                .param("at", redrive.at().atOffset(ZoneOffset.UTC))
                .param("rate", redrive.ratePerSecond())
                .param("ids", ids)
                .update();
    }

    /// Stores the counts by status once all deliveries have ended, to avoid recounting thousands of them.
    @Override
    public List<Redrive> latest(int limit) {
        var found = jdbc.sql("SELECT * FROM redrive ORDER BY at DESC, id LIMIT :limit")
                .param("limit", limit)
                .query((row, _) -> new Redrive(
                        row.getObject("id", UUID.class),
                        Redrive.Action.valueOf(row.getString("action")),
                        row.getObject("at", OffsetDateTime.class).toInstant(),
                        row.getString("operator"),
                        row.getString("reason"),
                        json.readValue(row.getString("selection"), SELECTION),
                        row.getInt("rate_per_second"),
                        outcome(row.getString("outcome"))))
                .list();
        found.stream().filter(redrive -> redrive.deliveries().isEmpty()).forEach(this::count);
        return found;
    }

    private Map<DeliveryStatus, Long> outcome(String stored) {
        return stored.isEmpty() ? new EnumMap<>(DeliveryStatus.class) : json.readValue(stored, OUTCOME);
    }

    private void count(Redrive redrive) {
        jdbc.sql("""
            SELECT d.status, count(*) AS deliveries
            FROM redrive_delivery rd JOIN delivery d ON d.id = rd.delivery_id WHERE rd.redrive_id = :id
            GROUP BY d.status\
            """)
                .param("id", redrive.redriveId())
                .query((row, _) -> redrive.deliveries()
                        .put(DeliveryStatus.valueOf(row.getString("status")), row.getLong("deliveries")))
                .list();
        if (!redrive.deliveries().isEmpty()
                && redrive.deliveries().keySet().stream().allMatch(DeliveryStatus::hasEnded)) {
            jdbc.sql("UPDATE redrive SET outcome = :outcome WHERE id = :id")
                    .param("outcome", json.writeValueAsString(redrive.deliveries()))
                    .param("id", redrive.redriveId())
                    .update();
        }
    }
}
