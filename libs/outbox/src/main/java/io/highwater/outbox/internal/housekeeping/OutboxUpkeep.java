package io.highwater.outbox.internal.housekeeping;

import io.highwater.outbox.OutageLog;
import java.time.Clock;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import org.springframework.dao.DataAccessException;
import org.springframework.transaction.TransactionException;

/// Creates upcoming outbox partitions, and drops expired ones that the relay has confirmed.
public final class OutboxUpkeep implements Runnable {
    private final OutboxDays days;
    private final Duration retention;
    private final Clock clock;
    private final OutageLog outages = new OutageLog("the database (housekeeping)");

    /// @param retention the minimum time for which rows are kept; a negative value is forever
    public OutboxUpkeep(OutboxDays days, Duration retention, Clock clock) {
        this.days = days;
        this.retention = retention;
        this.clock = clock;
    }

    /// Maintains the partitions. A database outage is logged, and postpones the work to the next run.
    @Override
    public void run() {
        try {
            days.createAhead(LocalDate.ofInstant(clock.instant(), ZoneOffset.UTC));
            if (!retention.isNegative()) {
                days.dropBefore(LocalDate.ofInstant(clock.instant().minus(retention), ZoneOffset.UTC));
            }
            outages.up();
        } catch (DataAccessException | TransactionException e) {
            outages.down(String.valueOf(e.getMessage()));
        }
    }
}
