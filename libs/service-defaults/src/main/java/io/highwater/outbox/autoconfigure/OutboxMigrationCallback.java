package io.highwater.outbox.autoconfigure;

import io.highwater.outbox.Inbox;
import io.highwater.outbox.internal.scheduling.ScheduledMessageTable;
import io.highwater.outbox.schema.OutboxTable;
import io.highwater.outbox.schema.Schemas;
import java.util.stream.Stream;
import org.flywaydb.core.api.callback.Callback;
import org.flywaydb.core.api.callback.Context;
import org.flywaydb.core.api.callback.Event;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;
import org.springframework.jdbc.datasource.init.ScriptUtils;

/// Keeps the tables that Flyway makes from `db/outbox` equal to the libraries' own. It is no migration: a versioned one
/// would come before the service's, and an older instance refuses a history with an unknown repeatable one.
final class OutboxMigrationCallback implements Callback {
    private static final String LOCATION = "classpath:db/outbox";
    private static final String SCRIPT = "V0_1__outbox.sql";

    private final boolean hasScheduling;

    OutboxMigrationCallback() {
        this(false);
    }

    /// @param hasScheduling whether to add the table of scheduled messages. With the starter, nothing else would
    OutboxMigrationCallback(boolean hasScheduling) {
        this.hasScheduling = hasScheduling;
    }

    @Override
    public boolean supports(Event event, Context context) {
        return switch (event) {
            // A relay that waits for the table must not see it change during its first snapshot.
            case BEFORE_EACH_MIGRATE, AFTER_EACH_MIGRATE ->
                context.getMigrationInfo().getScript().endsWith(SCRIPT);
            case AFTER_MIGRATE ->
                Stream.of(context.getConfiguration().getLocations())
                        .anyMatch(location -> LOCATION.startsWith(location.getDescriptor()));
            default -> false;
        };
    }

    @Override
    public void handle(Event event, Context context) {
        var database = new SingleConnectionDataSource(context.getConnection(), true);
        // The scripts of the inbox come with the listeners.
        var present = Stream.of(OutboxTable.SCHEMA, Inbox.SCHEMA)
                .filter(schema -> new ClassPathResource(schema.scripts().getLast()).exists());
        switch (event) {
            case BEFORE_EACH_MIGRATE -> new OutboxTable(database).freeUsualPublication();
            case AFTER_EACH_MIGRATE ->
                present.flatMap(schema -> schema.scripts().stream().skip(1))
                        .forEach(script -> unsplit(script).populate(context.getConnection()));
            default -> {
                var schemas = new Schemas(database);
                present.filter(schema -> schemas.versionOf(schema) > 0).forEach(schemas::migrate);
                if (hasScheduling && schemas.versionOf(OutboxTable.SCHEMA) > 0) {
                    schemas.migrate(ScheduledMessageTable.SCHEMA);
                }
            }
        }
    }

    /// Spring would split a `DO` block at its semicolons.
    private static ResourceDatabasePopulator unsplit(String script) {
        var populator = new ResourceDatabasePopulator(new ClassPathResource(script));
        populator.setSeparator(ScriptUtils.EOF_STATEMENT_SEPARATOR);
        return populator;
    }

    /// Tables that are in use get a transaction each: a listener locks them in the other order.
    @Override
    public boolean canHandleInTransaction(Event event, Context context) {
        return event != Event.AFTER_MIGRATE;
    }

    @Override
    public String getCallbackName() {
        return "highwater outbox";
    }
}
