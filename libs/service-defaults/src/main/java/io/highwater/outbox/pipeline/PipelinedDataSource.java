package io.highwater.outbox.pipeline;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.atomic.LongAdder;
import javax.sql.DataSource;
import org.springframework.jdbc.datasource.DelegatingDataSource;

/// Connections to PostgreSQL that hold some writes of a transaction back, and send them in one round trip with the next
/// query or the commit. The server runs all statements in the order in which they were executed here.
///
/// Two kinds of prepared statements are held:
///
/// - a small JDBC batch, which is how Hibernate writes entities. Not one with `AND`: its row count may be an optimistic
///   lock;
/// - an update that begins with the comment `/* pipelined */`.
///
/// Their row count is [java.sql.Statement#SUCCESS_NO_INFO], and their failure is thrown by the call that sends them.
///
/// Thread-safety: any thread; a connection belongs to one at a time.
public final class PipelinedDataSource extends DelegatingDataSource {
    private final LongAdder transactions;

    /// @param transactions counts those that reach the server. A statement outside of a transaction is one
    public PipelinedDataSource(DataSource target, LongAdder transactions) {
        super(target);
        this.transactions = transactions;
    }

    @Override
    public Connection getConnection() throws SQLException {
        return PipelinedConnection.of(super.getConnection(), transactions);
    }

    @Override
    public Connection getConnection(String username, String password) throws SQLException {
        return PipelinedConnection.of(super.getConnection(username, password), transactions);
    }
}
