package io.highwater.outbox.internal.schema;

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
    /// @param outbox Name of the table outbox_event. With the suffix _scheduled, it also names
    ///     outbox_scheduled_message.
    /// @param inbox Name of the table inbox_message. With the suffix _position, it also names inbox_position.
    /// @param sagas Name of the table saga_instance. With the suffixes _input, _route and _element, it also names
    ///     saga_input, saga_route and saga_element.
    /// @param sagaLog Name of the table saga_log.
    /// @param sagaSteps Name of the table saga_step.
    public record Names(
            @DefaultValue("") String outbox,
            @DefaultValue("") String inbox,
            @DefaultValue("") String sagas,
            @DefaultValue("") String sagaLog,
            @DefaultValue("") String sagaSteps) {}

    /// @throws SetupException if a name is invalid
    public Tables resolve() {
        return new Tables(
                name,
                tablePrefix,
                Map.of(
                        "outbox_event",
                        tables.outbox(),
                        "outbox_scheduled_message",
                        beside(tables.outbox(), "_scheduled"),
                        "inbox_message",
                        tables.inbox(),
                        "inbox_position",
                        beside(tables.inbox(), "_position"),
                        "saga_instance",
                        tables.sagas(),
                        "saga_log",
                        tables.sagaLog(),
                        "saga_step",
                        tables.sagaSteps(),
                        "saga_input",
                        beside(tables.sagas(), "_input"),
                        "saga_route",
                        beside(tables.sagas(), "_route"),
                        "saga_element",
                        beside(tables.sagas(), "_element")));
    }

    /// Derives a dependent table's name, so that applications with separate main tables do not share it either.
    private static String beside(String name, String suffix) {
        return name.isEmpty()
                ? ""
                : name.substring(0, Math.min(name.length(), Tables.MAX_NAME_CHARS - suffix.length())) + suffix;
    }
}
