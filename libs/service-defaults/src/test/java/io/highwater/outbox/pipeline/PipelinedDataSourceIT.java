package io.highwater.outbox.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.highwater.testing.TestDatabase;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

@SuppressWarnings("deprecation")
class PipelinedDataSourceIT {
    private final LongAdder transactions = new LongAdder();
    private final DataSource database = new PipelinedDataSource(
            new DriverManagerDataSource(TestDatabase.jdbcUrl("orders"), "orders", "orders"), transactions);
    private final JdbcTemplate jdbc = new JdbcTemplate(database);

    @Test
    void rowCountsAndSavepointsAreThoseOfTheTarget() {
        var manager = new JdbcTransactionManager(database);
        var nested = new TransactionTemplate(manager);
        nested.setPropagationBehavior(TransactionDefinition.PROPAGATION_NESTED);

        new TransactionTemplate(manager).executeWithoutResult(_ -> {
            jdbc.execute("CREATE TEMPORARY TABLE note (id int PRIMARY KEY)");
            assertThat(insert(1)).containsExactly(1);
            assertThatThrownBy(() -> nested.execute(_ -> insert(1))).isInstanceOf(DuplicateKeyException.class);
            assertThat(insert(2)).containsExactly(1);
        });

        assertThat(transactions).hasValue(1);
    }

    private int[] insert(int id) {
        return jdbc.batchUpdate("INSERT INTO note VALUES (?)", List.<Object[]>of(new Object[] {id}));
    }
}
