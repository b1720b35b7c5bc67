package io.highwater.outbox.participant;

import io.highwater.outbox.Outbox;
import io.highwater.outbox.internal.schema.Tables;
import java.time.Clock;
import java.time.Duration;
import javax.sql.DataSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.support.JdbcTransactionManager;
import tools.jackson.databind.json.JsonMapper;

/// The library as one instance of a service has it, without Spring's context. No lease runs out during a test.
final class ParticipantInstance {
    final RunningCalls calls;
    final SagaSteps steps;

    ParticipantInstance(DataSource database, Tables tables, Outbox outbox) {
        var jdbc = JdbcClient.create(database);
        var transactions = ParticipantAutoConfiguration.newTransactions(new JdbcTransactionManager(database));
        var attempts = new StepAttempts(jdbc, tables, Duration.ofHours(1));
        var replies = new StepReplies(jdbc, tables, outbox, JsonMapper.shared(), Clock.systemUTC());
        this.calls = new RunningCalls(attempts, transactions);
        this.steps = new SagaSteps(replies, attempts, calls, transactions);
    }
}
