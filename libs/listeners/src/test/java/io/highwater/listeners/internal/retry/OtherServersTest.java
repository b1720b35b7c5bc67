package io.highwater.listeners.internal.retry;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.resilience4j.circuitbreaker.CallNotPermittedException;
import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.dao.QueryTimeoutException;
import org.springframework.dao.TransientDataAccessResourceException;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.transaction.CannotCreateTransactionException;
import org.springframework.transaction.NestedTransactionNotSupportedException;
import org.springframework.transaction.TransactionTimedOutException;
import org.springframework.web.client.HttpClientErrorException;
import org.springframework.web.client.HttpServerErrorException;
import org.springframework.web.client.ResourceAccessException;
import org.springframework.web.reactive.function.client.WebClientResponseException;

class OtherServersTest {
    static Stream<Exception> outages() {
        return Stream.of(
                new ResourceAccessException("I/O error", new ConnectException()),
                new UnknownHostException("calendar"),
                new HttpServerErrorException(HttpStatus.BAD_GATEWAY),
                new HttpServerErrorException(HttpStatus.GATEWAY_TIMEOUT),
                new HttpClientErrorException(HttpStatus.TOO_MANY_REQUESTS),
                WebClientResponseException.create(503, "", HttpHeaders.EMPTY, new byte[0], null),
                CallNotPermittedException.createCallNotPermittedException(CircuitBreaker.ofDefaults("calendar")),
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
                new HttpServerErrorException(HttpStatus.INTERNAL_SERVER_ERROR),
                WebClientResponseException.create(404, "", HttpHeaders.EMPTY, new byte[0], null),
                new ResourceAccessException("I/O error", new SocketTimeoutException("Read timed out")),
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
    void aServerThatIsAwayIsAnOutage(Exception cause) {
        assertThat(OtherServers.seemDown(new RuntimeException(cause))).isTrue();
    }

    @ParameterizedTest
    @MethodSource("failuresOfAMessage")
    void whatOneMessageCanCauseIsNot(Exception cause) {
        assertThat(OtherServers.seemDown(new RuntimeException(cause))).isFalse();
    }
}
