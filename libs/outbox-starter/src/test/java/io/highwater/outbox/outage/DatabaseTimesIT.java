package io.highwater.outbox.outage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import io.highwater.outbox.TestApplication;
import io.highwater.testing.TestDatabase;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionTemplate;

/// Tests a service's connections when the database is slow or changes from primary to standby.
@SpringBootTest(
        classes = TestApplication.class,
        properties = {
            "highwater.database=" + DatabaseTimesIT.NAME,
            "spring.datasource.hikari.data-source-properties.socketTimeout=1",
            "spring.flyway.locations=classpath:db/outbox,classpath:db/slow",
        })
@Tag("full")
class DatabaseTimesIT {
    static {
        TestDatabase.useForServices();
    }

    static final String NAME = "inventory";

    @Autowired
    private JdbcClient jdbc;

    @Autowired
    private DataSource database;

    @Test
    void aMigrationMayTakeLongerThanAnyOtherStatement() {
        assertThat(jdbc.sql("select count(*) from slowly_made")
                        .query(Integer.class)
                        .single())
                .isZero();
    }

    @Test
    void theSilenceInAnyTransactionIsLimited(@Autowired TransactionTemplate transactions) {
        String timeout = transactions.execute(_ -> jdbc.sql("SHOW idle_in_transaction_session_timeout")
                .query(String.class)
                .single());

        assertThat(timeout).isEqualTo("15s");
    }

    /// Simulates a primary that became a standby behind the same host name: only new connections can write again.
    @Test
    void connectionsThatCanOnlyReadAreReplaced() throws SQLException {
        alterRole("set default_transaction_read_only = on");
        database.unwrap(HikariDataSource.class).getHikariPoolMXBean().softEvictConnections();
        await().atMost(Duration.ofSeconds(20)).until(() -> !isWritten());

        alterRole("reset default_transaction_read_only");
        await().atMost(Duration.ofSeconds(20)).until(this::isWritten);
    }

    private boolean isWritten() {
        try {
            return jdbc.sql("insert into slowly_made values (1)").update() == 1
                    && jdbc.sql("delete from slowly_made").update() > 0;
        } catch (DataAccessException _) {
            return false;
        }
    }

    private static void alterRole(String change) throws SQLException {
        var url = TestDatabase.jdbcUrl(NAME) + "?options=-c%20default_transaction_read_only=off";
        try (var connection = DriverManager.getConnection(url, NAME, NAME);
                var statement = connection.createStatement()) {
            statement.execute("alter role " + NAME + " " + change);
        }
    }
}
