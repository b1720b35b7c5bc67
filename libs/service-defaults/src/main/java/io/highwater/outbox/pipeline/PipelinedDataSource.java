package io.highwater.outbox.pipeline;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.atomic.LongAdder;
import javax.sql.DataSource;
import org.springframework.jdbc.datasource.DelegatingDataSource;

/// Hands out the connections of its target as they are.
///
/// Thread-safety: any thread.
///
/// @deprecated use the target
@Deprecated
public final class PipelinedDataSource extends DelegatingDataSource {
    private final LongAdder transactions;

    /// @param transactions counts the connections that are asked for
    public PipelinedDataSource(DataSource target, LongAdder transactions) {
        super(target);
        this.transactions = transactions;
    }

    @Override
    public Connection getConnection() throws SQLException {
        transactions.increment();
        return super.getConnection();
    }

    @Override
    public Connection getConnection(String username, String password) throws SQLException {
        transactions.increment();
        return super.getConnection(username, password);
    }
}
