package io.highwater.outbox.boot;

import io.highwater.outbox.internal.scheduling.ScheduledMessageTable;
import io.highwater.outbox.internal.schema.Schema;
import io.highwater.outbox.internal.schema.SchemaSettings;
import io.highwater.outbox.internal.schema.Schemas;
import io.highwater.outbox.internal.tenant.DatabaseSetup;
import io.highwater.outbox.schema.OutboxTable;
import java.util.List;
import java.util.Optional;

/// Creates or checks the libraries' tables: at the start, or with tenants in each of their databases.
///
/// @param hasFlyway whether Spring Boot runs the application's Flyway
record TableSetup(
        Schemas schemas,
        List<Schema> declared,
        OutboxTable outbox,
        ScheduledMessageTable scheduled,
        SchemaSettings.Mode mode,
        String relayRole,
        boolean hasFlyway)
        implements DatabaseSetup {

    @Override
    public void run() {
        if (mode == SchemaSettings.Mode.NONE) {
            addTenants();
            return;
        }
        var migrates = mode == SchemaSettings.Mode.MIGRATE;
        declared.forEach(schemas::versionOf); // Fails on a table name clash before anything is created.
        declared.forEach(schemas::requireFirstOnPath);
        declared.forEach(migrates ? schemas::migrate : schemas::validate);
        outbox.requireOwn();
        if (migrates) {
            scheduled.migrate();
            outbox.restorePublication();
        } else {
            scheduled.validate();
        }
        Optional.of(relayRole)
                .filter(role -> !role.isBlank())
                .ifPresent(migrates ? outbox::grantTo : outbox::checkAccessOf);
    }

    /// The application makes the tables that it needs. Flyway's scripts are the same with tenants, so they lack theirs.
    private void addTenants() {
        schemas.validate(OutboxTable.SCHEMA);
        declared.forEach(schemas::requireFirstOnPath);
        declared.stream()
                .filter(schema -> schemas.versionOf(schema) > 0)
                .forEach(hasFlyway ? schemas::migrate : schemas::validate);
        if (hasFlyway) {
            scheduled.migrate();
        } else {
            scheduled.validate();
        }
    }
}
