package io.highwater.system;

import io.highwater.catalog.ServiceCatalog;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/// Every event that any service of a platform ever announced: the truth that the topics are held against.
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
