package io.highwater.system;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// Minimal OpenAPI descriptions for [RandomRest], for the processes that publish none.
final class UndescribedRoutes {
    /// Line format: route | parameters | fields of a JSON body | statuses for a well-formed request. A parameter is
    /// `name` or `name:format`; one that is not in the path is in the query, and required if it ends with `!`.
    private static final Map<String, String> TABLES =
            Map.of("order-insights", """
                GET /insights | | | 200
                GET /insights/minutes | from:date-time to:date-time | | 200
                GET /insights/best-sellers | limit:integer | | 200
                GET /insights/customers/{userId}/open-orders | userId cursor:uuid limit:integer | | 200
                POST /insights/rebuild | force:boolean! | | 202
                POST /insights/shares | | generation partitions standby question | 200
                """, "outbox-relay", """
                GET /actuator/relay/{source} | source | | 200
                POST /actuator/relay/{source} | source | action | 200
                GET /actuator/quarantine | limit:integer | | 200
                POST /actuator/quarantine/{id} | id | action reason operator | 200
                """, "console", """
                GET /orders | q cursor | | 200 302 303 404
                GET /orders/{id} | id:uuid | | 200
                POST /orders/{id}/return | id:uuid reason! | | 303
                GET /attention/dead-letters | topic! group text | | 200 404
                POST /attention/dead-letters | topic! place reason! | | 303 404
                GET /attention/notifications | orderId | | 200 409
                POST /attention/sagas/{id}/suspend | id:uuid step! reason! | | 303
                POST /attention/sagas/{id}/signal | id:uuid type! message reason! | | 303 400
                GET /search | q! cursor | | 200 303 400
                GET /attention/audit | before:integer | | 200
                GET /sagas/{id}/data | id:uuid | | 200
                GET /cluster/brokers/{id} | id:integer | | 200
                GET /cluster/groups | q page:integer | | 200
                GET /cluster/group | name! page:integer | | 200 404
                GET /cluster/topics | q page:integer | | 200
                GET /cluster/topics/{topic} | topic page:integer | | 200
                GET /cluster/topics/orders_events/records | partition:integer offset:integer before:integer time zone | | 200 404
                GET /cluster/topics/orders_events/records/{partition}/{offset} | partition:integer offset:integer | | 200
                """);

    private UndescribedRoutes() {}

    /// Returns the description, or empty for a service that publishes its own.
    static Optional<JsonNode> of(String process) {
        return Optional.ofNullable(TABLES.get(process)).map(table -> {
            ObjectNode description = JsonNodeFactory.instance.objectNode();
            table.lines().forEach(line -> add(description.withObjectProperty("paths"), line.split(" *\\| *", -1)));
            return description;
        });
    }

    private static void add(ObjectNode paths, String[] cells) {
        String[] route = cells[0].split(" ", 2);
        ObjectNode operation = paths.withObjectProperty(route[1]).putObject(route[0].toLowerCase(Locale.ROOT));
        for (String parameter : words(cells[1])) {
            String[] nameAndFormat = (parameter.replace("!", "") + ":string").split(":", -1);
            operation
                    .withArrayProperty("parameters")
                    .addObject()
                    .put("name", nameAndFormat[0])
                    .put("in", route[1].contains("{" + nameAndFormat[0] + "}") ? "path" : "query")
                    .put("required", parameter.endsWith("!"))
                    .putObject("schema")
                    .put("format", nameAndFormat[1]);
        }
        for (String field : words(cells[2])) {
            operation
                    .withObject("/requestBody/content/application~1json/schema/properties")
                    .putObject(field);
        }
        for (String status : words(cells[3])) {
            operation.withObjectProperty("responses").putObject(status);
        }
    }

    private static String[] words(String cell) {
        return cell.isEmpty() ? new String[0] : cell.split(" +");
    }
}
