package io.highwater.notification.channel.fake;

import io.highwater.notification.channel.Channel;
import io.highwater.outbox.web.Between;
import io.highwater.outbox.web.Text;
import io.highwater.outbox.web.Unquoted;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.ResponseStatus;

/// The request body that sets a [ProviderFault]. Omitted counts, rate and delay default to 0.
@ResponseStatus(HttpStatus.UNPROCESSABLE_CONTENT)
record FaultRequest(
        @Text(max = MAX_RECIPIENT_CHARS) @Nullable String recipient,
        @Nullable FailureMode failure,

        @Between(min = 0, max = MAX_COUNT, payload = Unquoted.class) @Nullable
        Integer failFirstAttempts,

        @Between(min = 0, max = MAX_COUNT, payload = Unquoted.class) @Nullable
        Integer failNext,

        @Between(min = 0, max = 1, payload = Unquoted.class) @Nullable
        Double failRate,

        @Between(min = 0, max = MAX_DELAY_MS, payload = Unquoted.class) @Nullable
        Long delayMs) {
    private static final int MAX_RECIPIENT_CHARS = 4096;
    private static final int MAX_COUNT = 1_000_000;
    private static final long MAX_DELAY_MS = 3_600_000;

    FaultRequest {
        // The validator treats -0.0 as less than 0.
        if (failRate != null && failRate == 0) {
            failRate = 0.0;
        }
    }

    ProviderFault toFault(Channel channel) {
        return new ProviderFault(
                channel,
                Objects.requireNonNullElse(recipient, ProviderFault.ANY),
                Objects.requireNonNullElse(failure, FailureMode.UNAVAILABLE),
                Objects.requireNonNullElse(failFirstAttempts, 0),
                Objects.requireNonNullElse(failNext, 0),
                Objects.requireNonNullElse(failRate, 0.0),
                Duration.ofMillis(Objects.requireNonNullElse(delayMs, 0L)));
    }

    /// Omits the recipient, because Spring logs request bodies at DEBUG level.
    @Override
    public String toString() {
        return "FaultRequest[" + failure + "]";
    }
}
