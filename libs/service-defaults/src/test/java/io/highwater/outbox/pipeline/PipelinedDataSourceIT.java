package io.highwater.outbox.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.highwater.testing.TestDatabase;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Timestamp;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

class PipelinedDataSourceIT {
    private final String counter = UUID.randomUUID().toString();
    private final LongAdder roundTrips = CountingSockets.roundTrips(counter);
    private final LongAdder transactions = new LongAdder();
    private final Connection connection = connect();
    private final JdbcTemplate jdbc = new JdbcTemplate(new SingleConnectionDataSource(connection, true));

    private Connection connect() {
        var database = new PGSimpleDataSource();
        database.setUrl(TestDatabase.jdbcUrl("orders"));
        database.setSocketFactory(CountingSockets.class.getName());
        database.setSocketFactoryArg(counter);
        try {
            return new PipelinedDataSource(database, transactions).getConnection("orders", "orders");
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    @BeforeEach
    void begin() throws SQLException {
        jdbc.execute(
                "CREATE TEMPORARY TABLE note (id int PRIMARY KEY, text text, version int DEFAULT 0, at timestamp)");
        connection.setAutoCommit(false);
        roundTrips.reset();
        transactions.reset();
    }

    @AfterEach
    void close() throws SQLException {
        connection.close();
    }

    @Test
    void writesAndTheCommitTakeOneRoundTrip() throws SQLException {
        assertThat(insert(1, 2)).containsOnly(Statement.SUCCESS_NO_INFO);
        jdbc.update("/* pipelined */ UPDATE note SET text = ? WHERE id = ? -- the first", "a'; b?", 1);
        connection.commit();

        assertThat(roundTrips.sum()).isOne();
        assertThat(transactions.sum()).isOne();
        connection.rollback();
        assertThat(texts()).containsExactly("a'; b?", "note 2");
    }

    @Test
    void aQuerySeesTheWritesBeforeItAndTakesThemAlong() throws SQLException {
        for (var id = 1; id <= 12; id++) { // Past the uses after which driver and server prepare and plan for good.
            insert(id);

            assertThat(jdbc.queryForObject("SELECT text FROM note WHERE id = ?", String.class, id))
                    .isEqualTo("note " + id);
        }
        assertThat(roundTrips.sum()).isEqualTo(12);
        assertThat(jdbc.queryForList(
                        "SELECT generic_plans FROM pg_prepared_statements WHERE statement LIKE 'INSERT%'", Long.class))
                .singleElement()
                .matches(uses -> uses > 0);
    }

    @Test
    void anyOtherStatementComesAfterWhatIsHeld() {
        insert(1);
        assertThat(jdbc.update("UPDATE note SET text = ?", "changed")).isOne();
        insert(2);
        assertThat(texts()).containsExactly("changed", "note 2");
    }

    @Test
    void aWriteThatFailsFailsTheCommitAndNothingIsStored() {
        insert(1, 2);
        insert(1);

        assertThatThrownBy(connection::commit)
                .isInstanceOfSatisfying(
                        SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("23505"));
        assertThat(texts()).isEmpty();
    }

    @Test
    void aWriteThatFailsFailsTheNextQuery() {
        insert(1, 1);

        assertThatThrownBy(() -> jdbc.queryForObject("SELECT ?", Integer.class, 1))
                .isInstanceOf(DuplicateKeyException.class);
    }

    @Test
    void aRollbackDropsWhatIsHeld() throws SQLException {
        insert(1);
        connection.rollback();
        connection.commit();

        assertThat(roundTrips.sum()).isZero();
        assertThat(texts()).isEmpty();
    }

    @Test
    void aRollbackToASavepointKeepsWhatCameBeforeIt() throws SQLException {
        insert(1);
        var savepoint = connection.setSavepoint();
        insert(2);
        connection.rollback(savepoint);
        connection.commit();

        assertThat(texts()).containsExactly("note 1");
    }

    @Test
    void anOptimisticLockGetsItsRowCount() {
        insert(1);

        var counts = jdbc.batchUpdate(
                "update note set version=? where id=? and version=?",
                List.of(new Object[] {1, 1, 0}, new Object[] {1, 1, 0}));

        assertThat(counts).containsExactly(1, 0);
    }

    @Test
    void aLargeBatchIsSentAtOnce() {
        assertThat(insert(1, 2, 3, 4)).containsOnly(1);
    }

    @Test
    void aParameterKeepsTheValueThatItHadWhenItWasSet() {
        var time = new Timestamp(0);
        var bytes = new byte[] {'a'};

        jdbc.update("/* pipelined */ INSERT INTO note (id, at) VALUES (1, ?)", time);
        time.setNanos(5_000);
        jdbc.update("/* pipelined */ UPDATE note SET text = encode(?, 'escape')", (Object) bytes);
        bytes[0] = 'b';

        assertThat(jdbc.queryForObject("SELECT at FROM note", Timestamp.class)).isEqualTo(new Timestamp(0));
        assertThat(texts()).containsExactly("a");
    }

    @Test
    void outsideOfATransactionNothingIsHeldAndEachStatementIsOne() throws SQLException {
        insert(1);
        connection.setAutoCommit(true);

        assertThat(insert(2)).containsExactly(1);
        assertThat(texts()).containsExactly("note 1", "note 2");
        assertThat(transactions.sum()).isEqualTo(3);
    }

    private int[] insert(int... ids) {
        return jdbc.batchUpdate(
                "INSERT INTO note (id, text) VALUES (?, ?)",
                IntStream.of(ids)
                        .mapToObj(id -> new Object[] {id, "note " + id})
                        .toList());
    }

    private List<String> texts() {
        return jdbc.queryForList("SELECT text FROM note ORDER BY id", String.class);
    }
}
