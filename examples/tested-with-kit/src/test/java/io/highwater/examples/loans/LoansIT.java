package io.highwater.examples.loans;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.highwater.examples.loans.Loans.BookLent;
import io.highwater.examples.loans.Loans.BookReturned;
import io.highwater.examples.loans.Loans.BookScanned;
import io.highwater.testkit.EmbeddedBroker;
import io.highwater.testkit.HighwaterTest;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import io.zonky.test.db.postgres.util.LinuxUtils;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.util.ClassUtils;

@SpringBootTest
@HighwaterTest(
        topics = {"loans", "return-box"},
        relay = true)
@DisabledIf(value = "postgresWouldRunAsRoot", disabledReason = "needs a user other than root, or unshare")
class LoansIT {
    @Autowired
    private Loans loans;

    @Autowired
    private EmbeddedBroker broker;

    /// With Testcontainers: `new PostgreSQLContainer("postgres:18").withCommand("-c", "wal_level=logical")`.
    @DynamicPropertySource
    static void database(DynamicPropertyRegistry properties) throws IOException {
        var postgres = EmbeddedPostgres.builder()
                .setServerConfig("wal_level", "logical")
                .start();
        properties.add("spring.datasource.url", () -> postgres.getJdbcUrl("postgres", "postgres"));
        properties.add("highwater.outbox.relay-role", () -> "postgres");
    }

    static boolean postgresWouldRunAsRoot() {
        return System.getProperty("user.name").equals("root") && !LinuxUtils.isUnshareAvailable();
    }

    @Test
    void aLoanAndItsEndAreAnnouncedInOrder() {
        loans.lend("dune", "ann");

        broker.send("return-box", "dune", new BookScanned("dune"));

        broker.published("loans").withKey("dune").awaitMessages(new BookLent("dune", "ann"), new BookReturned("dune"));
    }

    @Test
    void aRefusedLoanIsNotAnnounced() {
        loans.lend("emma", "ann");

        assertThatThrownBy(() -> loans.lend("emma", "bob")).isInstanceOf(DuplicateKeyException.class);

        broker.published("loans").awaitMessages(new BookLent("emma", "ann"));
    }

    @Test
    void aLoanIsAnnouncedWhenTheBrokerTakesRecordsAgain() {
        var fault = broker.faults().onProduce("loans").failWith("NOT_ENOUGH_REPLICAS");
        loans.lend("ulysses", "cem");
        fault.awaitHits(1);
        broker.published("loans").assertNone();

        fault.heal();

        broker.published("loans").awaitTypes("BookLent.v1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "io.netty.buffer.ByteBuf",
                "io.debezium.engine.DebeziumEngine",
                "io.highwater.broker.server.Broker",
                "io.highwater.relay.SharedAccess"
            })
    void theLibrariesOfBrokerAndRelayAreNotOnTheClassPath(String className) {
        assertThat(ClassUtils.isPresent(className, null)).isFalse();
    }
}
