package io.highwater.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.outbox.scheduling.ScheduleHeaders;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class RecordingOutboxRecurrenceTest {
    private static final OutboxMessage REPORT = OutboxMessage.of("reports", "all", new byte[1]);
    private static final Schedule DAILY = Schedule.every(Duration.ofDays(1)).withName("report");

    private final RecordingOutbox outbox = new RecordingOutbox();

    @Test
    void aScheduleRecursFromItsPlaceUntilItIsCancelled() {
        var first = outbox.append(REPORT, DAILY).dueAt();
        outbox.advanceTime(Duration.ofHours(23));
        outbox.append(REPORT, DAILY);

        outbox.advanceTime(Duration.ofHours(26));
        assertThat(outbox.cancel("report")).isEqualTo(CancelResult.CANCELLED);
        outbox.advanceTime(Duration.ofDays(5));

        assertThat(outbox.published())
                .map(message -> new String(message.headers().get(ScheduleHeaders.TIME), UTF_8))
                .containsExactly(
                        first.toString(), first.plus(Duration.ofDays(1)).toString());
    }

    @Test
    void aFrequentScheduleDoesNotFloodATest() {
        outbox.append(REPORT, Schedule.every(Duration.ofHours(1)).withName("report"));

        outbox.advanceTime(Duration.ofHours(2_000));

        assertThat(outbox.published())
                .singleElement()
                .satisfies(message -> assertThat(message.headers().get(ScheduleHeaders.OCCURRENCES))
                        .asString()
                        .isEqualTo("2000"));
    }
}
