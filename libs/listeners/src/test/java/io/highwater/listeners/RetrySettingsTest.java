package io.highwater.listeners;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.highwater.listeners.internal.retry.Attempts;
import io.highwater.listeners.internal.retry.RecordFailure;
import io.highwater.listeners.internal.retry.RetryPolicy;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.KafkaMessageListenerContainer;

class RetrySettingsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        attempts=4 overrides.other.attempts=1                                 | [200, 400, 800]
        attempts=8                                                            | [200, 400, 800, 1600, 3200, 5000, 5000]
        attempts=4 backoff.delay=10s                                          | [10000, 20000, 40000]
        attempts=4 backoff.max-delay=50ms                                     | [50, 50, 50]
        attempts=4 backoff.multiplier=3 overrides.front-desk.backoff.max-delay=1s| [200, 600, 1000]
        overrides.frontdesk.attempts=2                                        | [200]
        overrides.clinic.attempts=2 overrides.front-desk.attempts=3           | [200, 400]
        not-retryable-exceptions=java.lang.Error overrides.clinic.attempts=2  | []
        """)
    void theWaitsFollowTheSettings(String settings, String waitsMs) {
        assertThat(waitsMs(policy(settings))).hasToString(waitsMs);
    }

    @Test
    void byDefaultTheWaitsLastAboutAMinute() {
        assertThat(waitsMs(policy("concurrency=1")).stream()
                        .mapToLong(Long::longValue)
                        .sum())
                .isEqualTo(56_200);
    }

    @Test
    void jitterSpreadsTheWaits() {
        var waitsMs = waitsMs(policy("attempts=100 backoff.multiplier=1 backoff.jitter=100ms"));

        assertThat(Set.copyOf(waitsMs)).hasSizeGreaterThan(1).allMatch(wait -> wait >= 200 && wait <= 300);
    }

    @Test
    void theOutermostListedExceptionDecidesByItsNearestClass() {
        var policy = policy("outage-exceptions=java.io.IOException not-retryable-exceptions=java.io.EOFException");

        assertThat(policy.isOutage(new IllegalStateException(new ConnectException())))
                .isTrue();
        assertThat(policy.isOutage(new EOFException())).isFalse();
        assertThat(policy.isRetryable(new EOFException())).isFalse();
        assertThat(policy.isRetryable(new IOException(new EOFException()))).isTrue();
    }

    @Test
    void aListenerCanMoveAClassToTheOtherListOrEmptyOne() {
        var application = "outage-exceptions=java.io.IOException overrides.clinic.";

        assertThat(policy(application + "not-retryable-exceptions=java.io.IOException")
                        .outages())
                .isEmpty();
        assertThat(policy(application + "outage-exceptions=").outages()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "backoff.delay=-1s",
                "backoff.jitter=2d",
                "backoff.multiplier=0.5",
                "backoff.multiplier=NaN",
                "overrides.clinic.backoff.max-delay=1s backoff.delay=2s",
                "not-retryable-exceptions=java.lang.String",
                "outage-exceptions=java.lang.Error not-retryable-exceptions=java.lang.Error"
            })
    void aWrongSettingIsNamed(String settings) {
        assertThatThrownBy(() -> policy(settings))
                .hasMessageStartingWith("highwater.listener." + settings.substring(0, settings.indexOf('=')));
    }

    private static List<Long> waitsMs(RetryPolicy policy) {
        var attempts = new Attempts(policy, false);
        var failure = new RecordFailure(RecordFailure.Kind.DEFECT, new AssertionError());
        return Stream.generate(() -> attempts.failed(failure, true, 0))
                .takeWhile(Optional::isPresent)
                .map(wait -> wait.orElseThrow().delay().toMillis())
                .toList();
    }

    /// Returns the retry policy of the listener `front-desk` in the group `clinic`.
    private static RetryPolicy policy(String settings) {
        var container = new KafkaMessageListenerContainer<>(
                new DefaultKafkaConsumerFactory<>(Map.of("group.id", "clinic")), new ContainerProperties("visits"));
        container.setBeanName("front-desk");
        return Factories.settings(settings.split(" ")).retryPolicies().of(container);
    }
}
