package io.highwater.outbox.consume.internal.failure;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.ConnectException;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.dao.QueryTimeoutException;
import org.springframework.dao.TransientDataAccessResourceException;
import org.springframework.transaction.CannotCreateTransactionException;
import org.springframework.transaction.NestedTransactionNotSupportedException;
import org.springframework.transaction.TransactionTimedOutException;

class DependencyOutagesTest {
    private final DependencyOutages servers = new DependencyOutages(true);

    static Stream<Exception> outages() {
        return Stream.of(
                new SQLException("connection refused", "08001"),
                new SQLTransientConnectionException("the pool has no connection"),
                new CannotCreateTransactionException("no connection", new SQLException("closed", "55000")),
                new DataAccessResourceFailureException("no Redis", new ConnectException()),
                new QueryTimeoutException("Redis command timed out"),
                new TransientDataAccessResourceException("the partner answers 503"),
                new TimeoutException("no metadata from the other cluster"));
    }

    static Stream<Exception> failuresOfAMessage() {
        return Stream.of(
                new IllegalStateException("no good"),
                new QueryTimeoutException("slow", new SQLException("statement timeout", "57014")),
                new DataAccessResourceFailureException("slow", new SQLException("socket timeout", "08006")),
                new QueryTimeoutException("slow", new TransactionTimedOutException("past its deadline")),
                new OptimisticLockingFailureException("stale"),
                new CannotCreateTransactionException("no savepoint", new SQLException("aborted", "25P02")),
                new CannotCreateTransactionException("already marked as rollback-only"),
                new TimeoutException("Partition 7 of topic t with partition count 1 is not present in metadata"),
                new NestedTransactionNotSupportedException("no savepoints"),
                new TimeoutException("no metadata", new UnknownTopicOrPartitionException()),
                new TopicAuthorizationException("forbidden"));
    }

    @ParameterizedTest
    @MethodSource("outages")
    void aServerThatIsAwayIsWaitedForUnlessThatIsSwitchedOff(Exception cause) {
        assertThat(servers.explain(new RuntimeException(cause))).isTrue();
        assertThat(new DependencyOutages(false).explain(new RuntimeException(cause)))
                .isFalse();
    }

    @ParameterizedTest
    @MethodSource("failuresOfAMessage")
    void whatOneMessageCanCauseIsNot(Exception cause) {
        assertThat(servers.explain(new RuntimeException(cause))).isFalse();
    }

    @Test
    void eachConsumerWaitsForItselfWhileItRuns() throws InterruptedException {
        servers.down("desk", new IllegalStateException("away"));

        Thread.ofPlatform().start(servers::up).join();
        Thread.ofPlatform()
                .start(() -> servers.down("stopped", new IllegalStateException("away")))
                .join();

        assertThat(servers.waitingFor()).singleElement().asString().contains("desk", "away");
    }
}
