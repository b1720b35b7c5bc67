package io.highwater.relay.engine;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.debezium.jdbc.JdbcConfiguration;
import io.debezium.jdbc.JdbcConnection;
import java.net.URLEncoder;
import java.sql.Connection;
import java.sql.SQLException;
import org.postgresql.Driver;

/// A connection factory like Debezium's own, but one that URL-encodes the database name.
public final class EncodingConnectionFactory implements JdbcConnection.ConnectionFactory {
    private static final JdbcConnection.ConnectionFactory PLAIN = JdbcConnection.patternBasedFactory(
            "jdbc:postgresql://${hostname}:${port}/${dbname}", Driver.class.getName(), Driver.class.getClassLoader());

    @Override
    public Connection connect(JdbcConfiguration settings) throws SQLException {
        var encoded = URLEncoder.encode(settings.getDatabase(), UTF_8);
        return PLAIN.connect(
                JdbcConfiguration.copy(settings).withDatabase(encoded).build());
    }
}
