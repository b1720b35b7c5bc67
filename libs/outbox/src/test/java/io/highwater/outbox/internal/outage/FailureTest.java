package io.highwater.outbox.internal.outage;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.hibernate.TransactionException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.dao.CannotAcquireLockException;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.transaction.CannotCreateTransactionException;
import org.springframework.transaction.TransactionSystemException;

class FailureTest {
    @ParameterizedTest
    @MethodSource
    void outagesAreWaitedOut(Throwable thrown) {
        assertThat(Failure.of(new IllegalStateException(thrown))).isEqualTo(Failure.INFRASTRUCTURE);
    }

    static Stream<Throwable> outagesAreWaitedOut() {
        return Stream.of(
                new CannotCreateTransactionException("no connection"),
                new DataAccessResourceFailureException("connection broke"),
                new CannotAcquireLockException("deadlock"),
                new TransactionSystemException("could not roll back"),
                new TransactionSystemException("JDBC rollback failed", new SQLException("Connection is closed")),
                new TransactionException("Unable to rollback", new SQLException("Connection is closed")),
                new SQLException("the server shuts down", "57P01"),
                new SQLException("connection refused", "08001"),
                new SQLException("cannot execute INSERT in a read-only transaction", "25006"),
                new TimeoutException("the broker is down"),
                new TopicAuthorizationException("an ACL is missing"));
    }

    @ParameterizedTest
    @MethodSource
    void defectsAreNot(Throwable thrown) {
        assertThat(Failure.of(thrown)).isEqualTo(Failure.DEFECT);
    }

    static Stream<Throwable> defectsAreNot() {
        return Stream.of(
                new NullPointerException(),
                new DataAccessResourceFailureException("insert", new SQLException("too long for an index", "54000")),
                new DuplicateKeyException("again"),
                new SQLException("no such column", "42703"),
                new SQLException("no state"),
                new TransactionSystemException("Could not commit", new IllegalStateException("the entity is invalid")),
                new TransactionSystemException(
                        "JDBC commit failed", new SQLException("a deferred constraint", "23505")),
                new TransactionException("Unable to commit", new SQLException("a deferred constraint", "23505")),
                new RecordTooLargeException(),
                new SerializationException("no such schema"));
    }
}
