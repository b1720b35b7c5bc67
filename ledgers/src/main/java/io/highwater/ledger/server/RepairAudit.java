package io.highwater.ledger.server;

import io.highwater.ledger.Repair;
import io.highwater.outbox.AfterCommit;
import io.highwater.outbox.LogText;
import java.time.Instant;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.SimplePropertyRowMapper;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Reads and writes the audit table `ledger_repair`, which each service creates in its own migration.
record RepairAudit(JdbcClient jdbc) {
    private static final Logger LOG = LoggerFactory.getLogger(RepairAudit.class);

    /// One repair that changed stored data.
    record AuditEntry(long number, Instant at, String key, String change, String operator, String reason) {}

    void add(String ledger, Repair repair, String operator, String reason) {
        jdbc.sql("INSERT INTO ledger_repair (ledger, key, change, operator, reason) VALUES (?, ?, ?, ?, ?)")
                .params(ledger, repair.key(), repair.describe(), operator, reason)
                .update();
        AfterCommit.run(() -> LOG.info(
                "{} has repaired {} in {}: {}",
                LogText.of(operator),
                LogText.of(repair.key()),
                ledger,
                LogText.of(repair.describe())));
    }

    /// Returns the audit entries before `number`, newest first.
    List<AuditEntry> before(String ledger, long number, int limit) {
        return jdbc.sql("SELECT * FROM ledger_repair WHERE ledger = ? AND number < ? ORDER BY number DESC LIMIT ?")
                .params(ledger, number, limit)
                .query(new SimplePropertyRowMapper<>(AuditEntry.class))
                .list();
    }
}
