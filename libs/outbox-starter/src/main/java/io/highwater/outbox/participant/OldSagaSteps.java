package io.highwater.outbox.participant;

import io.highwater.outbox.housekeeping.Expiry;
import io.highwater.outbox.schema.Tables;
import io.highwater.outbox.transaction.AutoCommit;
import java.time.Clock;
import javax.sql.DataSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;

/// Deletes executed saga steps that are older than their retention, every hour.
///
/// @deprecated `highwater-saga-participant` does this automatically.
@Deprecated
public final class OldSagaSteps {
    private final Expiry expiry;

    public OldSagaSteps(JdbcClient jdbc, SagaStepSettings settings, Clock clock) {
        this.expiry = SagaSteps.expiry(jdbc, Tables.DEFAULT, settings.keep(), clock);
    }

    public OldSagaSteps(DataSource database, Tables tables, SagaStepSettings settings, Clock clock) {
        this.expiry = SagaSteps.expiry(JdbcClient.create(database), tables, settings.keep(), clock)
                .committedBy(new AutoCommit(database));
    }

    @Scheduled(fixedDelayString = "PT1H", initialDelayString = "PT40S")
    public void run() {
        expiry.run();
    }
}
