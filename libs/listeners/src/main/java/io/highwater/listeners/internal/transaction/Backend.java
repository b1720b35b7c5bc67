package io.highwater.listeners.internal.transaction;

import java.sql.Connection;
import java.sql.SQLException;
import org.postgresql.PGConnection;
import org.postgresql.core.BaseConnection;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.CannotGetJdbcConnectionException;
import org.springframework.jdbc.core.simple.JdbcClient;

/// The PostgreSQL process that serves a connection. It detects a closed socket only between statements, and until then
/// keeps the inbox rows locked, which blocks the next attempt.
///
/// @param connection the driver's physical connection, not the pool's proxy
/// @param socketTimeoutMs the socket timeout, or 0 if there is none
public record Backend(Connection connection, int pid, int socketTimeoutMs) {
    private static final Logger LOG = LoggerFactory.getLogger(Backend.class);

    /// Identifies the backend of a pooled connection, without a round trip.
    public static Backend of(Connection pooled) {
        try {
            var driver = pooled.unwrap(PGConnection.class);
            var connection = driver instanceof Connection own ? own : pooled;
            return new Backend(connection, driver.getBackendPID(), connection.getNetworkTimeout());
        } catch (SQLException e) {
            throw new CannotGetJdbcConnectionException("No open connection of PostgreSQL's driver", e);
        }
    }

    /// Cancels the running statement and closes the connection, which ends the transaction. Any thread may call it.
    public void abort() {
        try {
            var protocol = connection.unwrap(BaseConnection.class).getQueryExecutor();
            protocol.sendQueryCancel(); // A pooler forwards the cancel only while the connection is open.
            connection.abort(Runnable::run);
            protocol.sendQueryCancel(); // The next statement may have begun in between.
        } catch (SQLException e) { // closed already
            LOG.atDebug().setCause(e).log("could not close the connection of a handler");
        }
    }

    /// Cancels a statement that the driver has abandoned at its socket timeout. The transaction's age rules out
    /// another process with the same pid. A commit that waits for a synchronous replica must not be cancelled.
    void cancelAbandonedStatement(JdbcClient jdbc) {
        try {
            if (socketTimeoutMs > 0 && connection.isClosed()) {
                jdbc.sql("""
                    SELECT pg_cancel_backend(pid) FROM pg_stat_activity
                    WHERE pid = :pid AND state = 'active' AND wait_event IS DISTINCT FROM 'SyncRep'
                      AND xact_start < now() - :ageMs * interval '1 millisecond'\
                    """)
                        .param("pid", pid)
                        .param("ageMs", socketTimeoutMs / 2)
                        .query()
                        .listOfRows();
            }
        } catch (SQLException | DataAccessException e) { // an outage, which the caller detects
            LOG.atDebug().setCause(e).log("could not cancel the statement of a handler");
        }
    }
}
