package io.highwater.notification;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Tests blocked deliveries. Each user has three: the first is due tomorrow and blocks the other two.
@Tag("full")
class BlockedDeliveriesIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final Processes processes = Processes.RUNNING;
    private final UUID order = UUID.randomUUID();

    @AfterEach
    void deleteAll() {
        sql("DELETE FROM delivery WHERE order_id = :order").update();
    }

    @ParameterizedTest
    @ValueSource(strings = {"PENDING", "RETRYING"})
    void whatWaitsIsNotRead(String statusOfFirst) {
        processes.inTransaction(() -> {
            insert(1_000, "SENT", "SENT");
            sql("ANALYZE delivery").update(); // typical statistics: almost no delivery is open
            insert(500, statusOfFirst, "PENDING");

            assertThat(rowsReadBy(this::postpone)).isLessThan(20_000);

            assertThat(rowsReadBy(() -> {
                        processes
                                .deliveries()
                                .findDue("PENDING", new String[] {"PUSH"}, new Integer[] {8}, Instant.now());
                        postpone();
                        changeFirst("status = 'SENT'");
                    }))
                    .isLessThan(300);
            deleteAll();
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"status = 'SENT'", "status = 'PARKED'", "redrives = 1", "due_at = now()"})
    void theOthersFollowInOrderWhenTheFirstIsOutOfTheWay(String change) {
        processes.inTransaction(() -> {
            insert(1, "RETRYING", "PENDING");
            postpone();
            assertThat(notDue()).isEqualTo(3);
        });

        changeFirst(change);

        await().atMost(TIMEOUT).untilAsserted(() -> assertThat(attempted()).endsWith("2", "3"));
    }

    @Test
    void nothingIsLeftBehindOneThatIsJustEnding() {
        insert(1, "RETRYING", "PENDING");

        processes.inTransaction(() -> {
            changeFirst("status = 'SENT'");
            CompletableFuture.runAsync(this::postpone).join();
        });

        await().atMost(TIMEOUT).untilAsserted(() -> assertThat(attempted()).containsExactly("2", "3"));
    }

    @Test
    void theWorkerPutsThemOffByItself() {
        insert(1, "PENDING", "PENDING");

        await().atMost(TIMEOUT).untilAsserted(() -> assertThat(notDue()).isEqualTo(3));
    }

    private void insert(int users, String first, String others) {
        sql("""
            INSERT INTO delivery (id, event_id, event_type, order_id, user_id, channel, address, subject, body,
                traceparent, status, attempts, in_doubt, created_at, due_at)
            SELECT gen_random_uuid(), gen_random_uuid(), 'OrderPlaced.v1', :order, concat(:order, :others, :users - u),
                'PUSH', 'device', n, '', '', CASE n WHEN 1 THEN :first ELSE :others END, 0, false,
                now() - interval '1 hour', now() + CASE n WHEN 1 THEN interval '1 day' ELSE '-1 hour' END
            FROM generate_series(1, :users) u, generate_series(1, 3) n ORDER BY u, n\
            """)
                .param("users", users)
                .param("first", first)
                .param("others", others)
                .update();
    }

    /// Updates the first delivery of the last user.
    private void changeFirst(String change) {
        sql("UPDATE delivery SET " + change + " WHERE user_id = :user AND subject = '1'")
                .param("user", order + "PENDING0")
                .update();
    }

    private void postpone() {
        processes.deliveries().postponeBlocked(new String[] {"PUSH"}, Instant.now(), Instant.now(), 2_000);
    }

    private int notDue() {
        return sql("SELECT count(*) FROM delivery WHERE order_id = :order AND due_at > now() + interval '23 hours'")
                .query(Integer.class)
                .single();
    }

    private List<String> attempted() {
        return sql("SELECT subject FROM delivery JOIN delivery_attempt ON delivery_id = id WHERE order_id = :order ORDER BY at")
                .query(String.class)
                .list();
    }

    private long rowsReadBy(Runnable work) {
        var rows = sql("SELECT seq_tup_read + idx_tup_fetch FROM pg_stat_xact_user_tables WHERE relname = 'delivery'")
                .query(Long.class);
        long before = rows.single();
        work.run();
        return rows.single() - before;
    }

    private JdbcClient.StatementSpec sql(String statement) {
        return processes.jdbc().sql(statement).param("order", order);
    }
}
