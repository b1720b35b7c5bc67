package io.highwater.outbox.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.highwater.outbox.internal.scheduling.ScheduledMessageTable;
import io.highwater.outbox.internal.schema.Schemas;
import io.highwater.outbox.schema.OutboxTable;
import io.highwater.testing.TestDatabase;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

@Tag("full")
class OutboxMigrationCallbackIT {
    private final DataSource database =
            new DriverManagerDataSource(TestDatabase.jdbcUrl("inventory"), "inventory", "inventory");
    private final Flyway released = shop().load();
    private final Flyway current =
            shop().callbacks(new OutboxMigrationCallback()).load();

    @Test
    void releasedTablesAreUpgradedAndCanBeMadeAgainAfterAClean() {
        released.migrate();
        assertThat(version()).isEqualTo(1);

        current.migrate();
        assertThat(version()).isEqualTo(3);
        assertThat(released.validateWithResult().validationSuccessful).isTrue();

        current.clean();
        current.migrate();
        assertThat(version()).isEqualTo(3);

        assertThatThrownBy(shop().schemas("second")
                        .callbacks(new OutboxMigrationCallback())
                        .load()::migrate)
                .rootCause()
                .hasMessageContaining("highwater.schema.mode=migrate");
    }

    @Test
    void theTableOfScheduledMessagesComesWithTheOutbox() {
        var other = new DriverManagerDataSource(TestDatabase.jdbcUrl("payments"), "payments", "payments");
        var schemas = new Schemas(other);

        shop().dataSource(other).callbacks(new OutboxMigrationCallback()).load().migrate();
        assertThat(schemas.versionOf(ScheduledMessageTable.SCHEMA)).isEqualTo(2);
    }

    private FluentConfiguration shop() {
        return Flyway.configure().dataSource(database).locations("db/outbox").cleanDisabled(false);
    }

    private int version() {
        return new Schemas(database).versionOf(OutboxTable.SCHEMA);
    }
}
