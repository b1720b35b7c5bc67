package io.highwater.system;

import io.highwater.catalog.ServiceCatalog;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/// Reads the outboxes of all services of a platform, as the reference for the content of the topics.
record Outboxes(Platform platform) {
    List<String> eventIds() throws SQLException {
        var ids = new ArrayList<String>();
        for (String database : ServiceCatalog.current().databases()) {
            try (var connection = platform.database(database);
                    var statement = connection.createStatement();
                    var rows = statement.executeQuery("SELECT id FROM outbox_event")) {
                while (rows.next()) {
                    ids.add(rows.getString(1));
                }
            }
        }
        return ids;
    }
}
