package io.highwater.listeners.internal.decode;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.highwater.listeners.internal.retry.RetryPolicy;
import io.highwater.listeners.internal.retry.ServerUnavailableException;
import io.highwater.listeners.internal.transaction.HandlerTimeout;
import io.highwater.outbox.UndecodableMessageException;
import java.io.EOFException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.Deserializer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.kafka.support.serializer.ErrorHandlingDeserializer;

class ValueDeserializerTest {
    private static final RetryPolicy POLICY = new RetryPolicy(
            1, RetryPolicy.Delays.DEFAULT, List.of(SocketTimeoutException.class), List.of(IllegalStateException.class));

    static Stream<Exception> outages() {
        return Stream.of(
                new ConnectException("refused"),
                new TimeoutException("503"),
                new InvalidConfigurationException("Unauthorized; error code: 401"),
                new IllegalStateException("listed by the application"));
    }

    static Stream<Exception> defects() {
        return Stream.of(
                new EOFException("too short"),
                new InvalidRecordException("no magic byte"),
                new SocketTimeoutException("listed by the application"));
    }

    @ParameterizedTest
    @MethodSource
    void outages(Exception cause) {
        assertFailure(cause, ServerUnavailableException.class);
    }

    @ParameterizedTest
    @MethodSource
    void defects(Exception cause) {
        assertFailure(cause, UndecodableMessageException.class);
    }

    /// Checks the failure both directly and through `ErrorHandlingDeserializer`, which returns null for it.
    private static void assertFailure(Exception cause, Class<?> expected) {
        Deserializer<Object> failing = (_, _) -> {
            throw new SerializationException("failed", cause);
        };
        for (var deserializer : List.of(failing, new ErrorHandlingDeserializer<>(failing))) {
            var values = new ValueDeserializer(deserializer, "it", "group", POLICY, new HandlerTimeout(null, () -> 0));

            assertThatThrownBy(() -> values.deserialize(new ConsumerRecord<>("visits", 0, 0, null, new byte[1])))
                    .isInstanceOf(expected)
                    .hasRootCauseMessage(cause.getMessage());
        }
    }
}
