package io.highwater.outbox.pipeline;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The writes that a connection holds back. They are sent as one prepared statement, joined by semicolons. The driver
/// prepares each part on the server, and waits only behind the last. When one fails, the server skips the rest.
///
/// Thread-safety: none.
final class Pipeline {
    /// Each sequence of statements is prepared and planned on its own, so there must be few sequences. A larger batch
    /// shares its round trip among its rows anyway.
    private static final int MAX_BATCH_ROWS = 3;

    private static final int MAX_HELD = 16;
    private static final BoundStatement COMMIT = new BoundStatement("COMMIT", List.of());

    private final Connection connection;
    private final LongAdder transactions;
    private final List<BoundStatement> held = new ArrayList<>();

    /// Whether the server has got a statement of the current transaction.
    private boolean begun;

    /// Whether the current transaction has written too much to gain from holding.
    private boolean large;

    Pipeline(Connection connection, LongAdder transactions) {
        this.connection = connection;
        this.transactions = transactions;
    }

    /// @return false when the caller has to execute them itself
    boolean hold(List<BoundStatement> writes) throws SQLException {
        if (connection.getAutoCommit()) {
            return false;
        }
        large |= writes.size() > MAX_BATCH_ROWS || held.size() + writes.size() > MAX_HELD;
        return !large && held.addAll(writes);
    }

    boolean isEmpty() {
        return held.isEmpty();
    }

    /// To be called before a statement that goes to the server by itself.
    void beforeStatement() throws SQLException {
        send();
        begin();
    }

    /// Sends what is held.
    void send() throws SQLException {
        if (!held.isEmpty()) {
            execute(List.of()).close();
        }
    }

    /// Sends what is held, and a query behind it.
    ///
    /// @return a statement whose current result is the query's; the caller closes it
    PreparedStatement sendWith(BoundStatement query) throws SQLException {
        var writes = held.size();
        var joined = execute(List.of(query));
        for (var skipped = 0; skipped < writes; skipped++) {
            joined.getMoreResults();
        }
        return joined;
    }

    void commit() throws SQLException {
        try {
            if (!held.isEmpty()) {
                sendWithCommit();
            }
            // For the pool. The driver knows when the transaction is over, and sends nothing then.
            connection.commit();
        } finally {
            end();
        }
    }

    /// A commit that fails leaves no transaction behind.
    private void sendWithCommit() throws SQLException {
        try {
            execute(List.of(COMMIT)).close();
        } catch (SQLException failure) {
            try {
                connection.rollback();
            } catch (SQLException broken) {
                failure.addSuppressed(broken);
            }
            throw failure;
        }
    }

    /// Drops what is held.
    void discard() {
        held.clear();
    }

    /// The transaction is over.
    void end() {
        discard();
        begun = false;
        large = false;
    }

    /// After a failure the writes stay held, so that no commit can succeed without them.
    private PreparedStatement execute(List<BoundStatement> behind) throws SQLException {
        var statements = Stream.concat(held.stream(), behind.stream()).toList();
        begin();
        // The line break ends a comment.
        var joined = connection.prepareStatement(
                statements.stream().map(BoundStatement::sql).collect(Collectors.joining("\n;")));
        try {
            var bound = 0;
            for (var statement : statements) {
                bound = statement.bind(joined, bound);
            }
            joined.execute();
            held.clear();
            return joined;
        } catch (SQLException | RuntimeException e) {
            joined.close();
            throw e;
        }
    }

    private void begin() throws SQLException {
        if (!begun) {
            transactions.increment();
            begun = !connection.getAutoCommit();
        }
    }
}
