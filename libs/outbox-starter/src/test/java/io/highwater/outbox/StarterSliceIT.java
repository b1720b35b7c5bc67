package io.highwater.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.testing.TestDatabase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.jdbc.test.autoconfigure.AutoConfigureTestDatabase;
import org.springframework.boot.jdbc.test.autoconfigure.JdbcTest;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.jdbc.JdbcTestUtils;

/// With the starter, Flyway creates the tables, and its script alone does not add the column `headers`.
@Tag("full")
@JdbcTest(properties = "highwater.database=slice")
@AutoConfigureTestDatabase(replace = AutoConfigureTestDatabase.Replace.NONE)
class StarterSliceIT {
    static {
        TestDatabase.useForServices();
        TestDatabase.create("slice");
    }

    @Test
    void aSliceHasTheCurrentTable(@Autowired Outbox outbox, @Autowired JdbcClient jdbc) {
        outbox.append(OutboxMessage.tombstone("notes", "key").withHeader("reason", "erased"));

        assertThat(JdbcTestUtils.countRowsInTable(jdbc, "outbox_event")).isOne();
    }
}
