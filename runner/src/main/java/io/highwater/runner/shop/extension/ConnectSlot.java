package io.highwater.runner.shop.extension;

import io.highwater.runner.PlatformException;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Properties;

/// The replication slot through which the Connect worker streams the outbox of order-service. While the slot has no
/// reader, PostgreSQL retains its write-ahead log.
final class ConnectSlot {
    private ConnectSlot() {}

    /// Drops the slot if it is inactive, and returns whether it was dropped.
    static boolean drop(int port, Properties login) {
        try (var connection = DriverManager.getConnection("jdbc:postgresql://localhost:" + port + "/postgres", login);
                var statement = connection.createStatement();
                var dropped = statement.executeQuery("""
                    SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots
                    WHERE slot_name = 'connect_copy_orders' AND NOT active\
                    """)) {
            return dropped.next();
        } catch (SQLException e) {
            throw new PlatformException("cannot look for the replication slot of Kafka Connect: " + e.getMessage(), e);
        }
    }
}
