package io.highwater.outbox.schema;

import java.util.Map;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// Where the tables of the libraries are. A change does not move existing ones.
///
/// @param name        Schema of the tables. By default, they are looked for in the connection's search path.
/// @param tablePrefix Comes before the name of each table that is not named in highwater.schema.tables.
@ConfigurationProperties("highwater.schema")
public record TableSettings(
        @DefaultValue("") String name,
        @DefaultValue("") String tablePrefix,
        @DefaultValue Names tables) {

    /// Other names for single tables.
    ///
    /// @param outbox    Name of the table outbox_event. With _scheduled, also of outbox_scheduled_message.
    /// @param inbox     Name of the table inbox_message. With _position, also of inbox_position.
    /// @param sagas     Name of the table saga_instance. With _input, _route and _element, also of saga_input,
    ///                  saga_route and saga_element.
    /// @param sagaLog   Name of the table saga_log.
    /// @param sagaSteps Name of the table saga_step.
    public record Names(
            @DefaultValue("") String outbox,
            @DefaultValue("") String inbox,
            @DefaultValue("") String sagas,
            @DefaultValue("") String sagaLog,
            @DefaultValue("") String sagaSteps) {}

    /// @throws SetupException when a name is not usable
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

    /// Applications that keep a table apart by its name must not share the tables that belong to it.
    private static String beside(String name, String suffix) {
        return name.isEmpty()
                ? ""
                : name.substring(0, Math.min(name.length(), Tables.MAX_NAME_CHARS - suffix.length())) + suffix;
    }
}
