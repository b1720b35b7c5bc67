package io.highwater.outbox.autoconfigure;

import io.highwater.outbox.Inbox;
import io.highwater.outbox.internal.scheduling.ScheduledMessageTable;
import io.highwater.outbox.internal.schema.SagaStepTable;
import io.highwater.outbox.internal.schema.Schema;
import io.highwater.outbox.internal.schema.Schemas;
import io.highwater.outbox.internal.schema.Tables;
import io.highwater.outbox.schema.OutboxTable;
import java.util.stream.Stream;
import org.flywaydb.core.api.callback.Callback;
import org.flywaydb.core.api.callback.Context;
import org.flywaydb.core.api.callback.Event;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;
import org.springframework.jdbc.datasource.init.ScriptUtils;

/// Upgrades the tables that Flyway creates from `db/outbox` and `db/participant` to the libraries' current schema.
/// It is a callback, because a versioned migration would sort before the service's, and an older instance rejects
/// an unknown repeatable one.
final class OutboxMigrationCallback implements Callback {
    private static final String OUTBOX = "classpath:db/outbox";
    private static final String PARTICIPANT = "classpath:db/participant";
    private static final String SCRIPT = "V0_1__outbox.sql";

    @Override
    public boolean supports(Event event, Context context) {
        return switch (event) {
            // A relay that waits for the table must not see it change during its first snapshot.
            case BEFORE_EACH_MIGRATE, AFTER_EACH_MIGRATE ->
                context.getMigrationInfo().getScript().endsWith(SCRIPT);
            case AFTER_MIGRATE -> reads(context, OUTBOX) || reads(context, PARTICIPANT);
            default -> false;
        };
    }

    @Override
    public void handle(Event event, Context context) {
        var database = new SingleConnectionDataSource(context.getConnection(), true);
        var present = Stream.of(OutboxTable.SCHEMA, Inbox.SCHEMA).filter(OutboxMigrationCallback::hasScripts);
        switch (event) {
            case BEFORE_EACH_MIGRATE -> new OutboxTable(database).freeUsualPublication();
            case AFTER_EACH_MIGRATE ->
                present.flatMap(schema -> schema.scripts().stream().skip(1))
                        .forEach(script -> unsplit(script).populate(context.getConnection()));
            default -> {
                var schemas = new Schemas(database);
                Stream.concat(
                                present.filter(_ -> reads(context, OUTBOX)),
                                Stream.of(SagaStepTable.SCHEMA)
                                        .filter(schema -> reads(context, PARTICIPANT) && hasScripts(schema)))
                        .filter(schema -> schemas.versionOf(schema) > 0)
                        .forEach(schemas::migrate);
                if (reads(context, OUTBOX) && schemas.versionOf(OutboxTable.SCHEMA) > 0) {
                    new ScheduledMessageTable(database, Tables.DEFAULT).migrate();
                }
            }
        }
    }

    private static boolean reads(Context context, String folder) {
        return Stream.of(context.getConfiguration().getLocations())
                .anyMatch(location -> folder.startsWith(location.getDescriptor()));
    }

    /// The scripts of the inbox and the saga steps ship with libraries that may be absent.
    private static boolean hasScripts(Schema schema) {
        return new ClassPathResource(schema.scripts().getLast()).exists();
    }

    /// Runs a script as one statement, because Spring would split a `DO` block at its semicolons.
    private static ResourceDatabasePopulator unsplit(String script) {
        var populator = new ResourceDatabasePopulator(new ClassPathResource(script));
        populator.setSeparator(ScriptUtils.EOF_STATEMENT_SEPARATOR);
        return populator;
    }

    /// Uses separate transactions for tables that are in use, because a listener locks them in the opposite order.
    @Override
    public boolean canHandleInTransaction(Event event, Context context) {
        return event != Event.AFTER_MIGRATE;
    }

    @Override
    public String getCallbackName() {
        return "highwater outbox";
    }
}
