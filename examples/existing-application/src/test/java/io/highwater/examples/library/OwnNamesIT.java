package io.highwater.examples.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.highwater.outbox.Outbox;
import io.highwater.outbox.OutboxMessage;
import io.highwater.testing.TestDatabase;
import io.highwater.testkit.HighwaterTest;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Import;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.support.KafkaHeaders;
import org.springframework.messaging.handler.annotation.Header;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.transaction.support.TransactionTemplate;

/// Tests a message and its headers end to end, with custom schema, table and publication names.
@SpringBootTest(
        properties = {
            "highwater.schema.name=messaging",
            "highwater.schema.table-prefix=hw_",
            "highwater.outbox.publication=library",
            "spring.datasource.hikari.auto-commit=false",
            "spring.datasource.username=payments",
            "spring.datasource.password=payments",
            "highwater.relay.user=relay",
            "highwater.relay.password=relay",
            "logging.level.root=WARN"
        })
@HighwaterTest(
        topics = {"loans", "notices", "audits"},
        relay = true)
@Import(OwnNamesIT.Audit.class)
@Tag("full")
class OwnNamesIT {
    @DynamicPropertySource
    static void database(DynamicPropertyRegistry properties) {
        properties.add("spring.datasource.url", () -> TestDatabase.jdbcUrl("payments"));
    }

    @Test
    void headersArriveAsTheyWereAppended(
            @Autowired Outbox outbox, @Autowired TransactionTemplate transactions, @Autowired Audit audit) {
        var desk = new UUID(1, 2);
        var proof = new byte[] {0, -1};

        transactions.execute(_ -> outbox.append(OutboxMessage.of("audits", "1234", new BookLent(1, "ann"))
                .withHeader("branch", "\"süd\"\0")
                .withHeader("days", "1000")
                .withHeader("desk", desk)
                .withHeader("proof", proof)));

        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(
                        () -> assertThat(audit.heard).containsExactly("ann", 1234, "\"süd\"\0", 1000, desk, proof));
    }

    static class Audit {
        final List<Object> heard = new CopyOnWriteArrayList<>();

        @KafkaListener(groupId = "audit", topics = "audits")
        void on(
                BookLent loan,
                @Header(KafkaHeaders.RECEIVED_KEY) int key,
                @Header String branch,
                @Header int days,
                @Header UUID desk,
                @Header byte[] proof) {
            heard.addAll(List.of(loan.reader(), key, branch, days, desk, proof));
        }
    }
}
