package io.highwater.outbox.internal.schema;

import io.highwater.outbox.internal.tenant.CurrentTenant;
import io.highwater.outbox.schema.SetupException;
import java.util.Map;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// The schema and names of the libraries' tables. A change does not move or rename existing tables.
///
/// @param name Schema of the tables. By default, they are resolved through the connection's search path.
/// @param tablePrefix Prefix for the name of each table that is not named in highwater.schema.tables.
@ConfigurationProperties("highwater.schema")
public record TableSettings(
        @DefaultValue("") String name,
        @DefaultValue("") String tablePrefix,
        @DefaultValue Names tables) {

    /// Custom names for individual tables.
    ///
    /// @param outbox Name of the table outbox_event. With the suffixes _scheduled and _action, it also names
    ///     outbox_scheduled_message and outbox_scheduled_action.
    /// @param inbox Name of the table inbox_message. With the suffixes _position, _replay and _progress, it also
    ///     names inbox_position, inbox_replay and inbox_progress.
    /// @param sagas Name of the table saga_instance. With the suffixes _input, _route, _element, _answer and
    ///     _queued, it also names saga_input, saga_route, saga_element, saga_answer and saga_queued.
    /// @param sagaLog Name of the table saga_log.
    /// @param sagaSteps Name of the table saga_step.
    public record Names(
            @DefaultValue("") String outbox,
            @DefaultValue("") String inbox,
            @DefaultValue("") String sagas,
            @DefaultValue("") String sagaLog,
            @DefaultValue("") String sagaSteps) {}

    /// @throws SetupException if a name is invalid
    public Tables resolve(CurrentTenant tenant) {
        return new Tables(
                name,
                tablePrefix,
                Map.ofEntries(
                        Map.entry("outbox_event", tables.outbox()),
                        Map.entry("outbox_scheduled_message", beside(tables.outbox(), "_scheduled")),
                        Map.entry("outbox_scheduled_action", beside(tables.outbox(), "_action")),
                        Map.entry("inbox_message", tables.inbox()),
                        Map.entry("inbox_position", beside(tables.inbox(), "_position")),
                        Map.entry("inbox_replay", beside(tables.inbox(), "_replay")),
                        Map.entry("inbox_progress", beside(tables.inbox(), "_progress")),
                        Map.entry("saga_instance", tables.sagas()),
                        Map.entry("saga_log", tables.sagaLog()),
                        Map.entry("saga_step", tables.sagaSteps()),
                        Map.entry("saga_input", beside(tables.sagas(), "_input")),
                        Map.entry("saga_route", beside(tables.sagas(), "_route")),
                        Map.entry("saga_element", beside(tables.sagas(), "_element")),
                        Map.entry("saga_answer", beside(tables.sagas(), "_answer")),
                        Map.entry("saga_queued", beside(tables.sagas(), "_queued"))),
                tenant);
    }

    /// Derives a dependent table's name, so that applications with separate main tables do not share it either.
    private static String beside(String name, String suffix) {
        return name.isEmpty()
                ? ""
                : name.substring(0, Math.min(name.length(), Tables.MAX_NAME_CHARS - suffix.length())) + suffix;
    }
}
