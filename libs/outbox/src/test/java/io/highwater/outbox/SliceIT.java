package io.highwater.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.contracts.MessageType;
import io.highwater.testing.TestDatabase;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.jdbc.test.autoconfigure.AutoConfigureTestDatabase;
import org.springframework.boot.jdbc.test.autoconfigure.JdbcTest;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.context.TestPropertySource;

/// A test slice on PostgreSQL gets the real outbox.
@JdbcTest
@AutoConfigureTestDatabase(replace = AutoConfigureTestDatabase.Replace.NONE)
class SliceIT {
    static {
        TestDatabase.useForServices();
    }

    @MessageType("Note.v1")
    record Note(String text) {}

    @Test
    void aMessageIsARow(@Autowired Outbox outbox, @Autowired JdbcClient jdbc) {
        var id = outbox.append("notes", "key", new Note("a"));

        assertThat(jdbc.sql("SELECT payload FROM outbox_event WHERE id = ?")
                        .param(id)
                        .query(String.class)
                        .single())
                .isEqualTo("{\"text\":\"a\"}");
    }

    @Nested
    @TestPropertySource(
            properties = {
                "highwater.schema.mode=validate",
                "highwater.schema.name=empty",
                "spring.jackson.property-naming-strategy=UPPER_CAMEL_CASE"
            })
    class WithoutTheTables {
        @Test
        void itStartsAndRecordsWithTheMapperOfTheApplication(
                @Autowired RecordingOutbox outbox, @Autowired JdbcClient jdbc) {
            outbox.append("notes", "key", new Note("a"));

            assertThat(outbox.appended().getFirst().value().orElseThrow())
                    .asString(UTF_8)
                    .isEqualTo("{\"Text\":\"a\"}");
            assertThat(jdbc.sql("SELECT true").query(Boolean.class).single())
                    .as("the transaction goes on")
                    .isTrue();
        }
    }
}
