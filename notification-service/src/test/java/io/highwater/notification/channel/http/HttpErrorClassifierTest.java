package io.highwater.notification.channel.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.notification.channel.SendResult;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HttpErrorClassifierTest {
    private final HttpErrorClassifier results =
            new HttpErrorClassifier(Clock.fixed(Instant.parse("2026-01-02T03:04:05Z"), ZoneOffset.UTC));

    @ParameterizedTest
    @ValueSource(ints = {400, 401, 403, 404, 422})
    void whatIsRefusedForReasonsThatNobodyKnowsIsNotLost(int status) {
        assertThat(of(status)).isInstanceOf(SendResult.Misconfigured.class);
    }

    @ParameterizedTest
    @ValueSource(ints = {429, 503})
    void whatWasNotProcessedMayBeTriedAgain(int status) {
        assertThat(of(status)).isInstanceOf(SendResult.Retryable.class);
    }

    @ParameterizedTest
    @ValueSource(ints = {408, 500, 502, 504})
    void whatFailedOnTheWayMayHaveGoneOut(int status) {
        assertThat(of(status)).isInstanceOf(SendResult.Unknown.class);
    }

    @Test
    void retryAfterMayBeSecondsOrADate() {
        assertThat(results.wait("7")).contains(Duration.ofSeconds(7));
        assertThat(results.wait("Fri, 2 Jan 2026 03:04:15 GMT")).contains(Duration.ofSeconds(10));
        assertThat(results.wait("Fri, 2 Jan 2026 03:00:00 GMT")).contains(Duration.ZERO);
        assertThat(results.wait("soon")).isEmpty();
        assertThat(results.wait("99999999999999999999")).isEmpty();
    }

    @Test
    void aRequestThatNeverLeftMayBeTriedAgain() {
        assertThat(results.ofFailure(new ConnectException())).isInstanceOf(SendResult.Retryable.class);
    }

    @Test
    void silenceAfterTheRequestLeavesTheOutcomeUnknown() {
        assertThat(results.ofFailure(new SocketTimeoutException())).isInstanceOf(SendResult.Unknown.class);
        assertThat(results.ofFailure(new IOException("reset"))).isInstanceOf(SendResult.Unknown.class);
    }

    private static SendResult of(int status) {
        return HttpErrorClassifier.ofStatus(
                new ProviderErrorClassifier.ErrorResponse(status, "", Optional.empty()), "");
    }
}
