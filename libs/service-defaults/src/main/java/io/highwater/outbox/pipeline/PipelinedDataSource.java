package io.highwater.outbox.pipeline;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.atomic.LongAdder;
import javax.sql.DataSource;
import org.springframework.jdbc.datasource.DelegatingDataSource;

/// A data source that returns its target's connections unchanged.
///
/// Thread-safety: any thread.
///
/// @deprecated use the target data source
@Deprecated
public final class PipelinedDataSource extends DelegatingDataSource {
    private final LongAdder transactions;

    /// @param transactions incremented for each requested connection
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
