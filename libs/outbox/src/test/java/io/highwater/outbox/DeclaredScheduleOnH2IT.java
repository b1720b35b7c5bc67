package io.highwater.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.outbox.scheduling.RecurringMessage;
import java.time.Duration;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.jdbc.test.autoconfigure.JdbcTest;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.annotation.Bean;

@Tag("full")
@JdbcTest
class DeclaredScheduleOnH2IT {
    @TestConfiguration(proxyBeanMethods = false)
    static class Reports {
        @Bean
        RecurringMessage report() {
            return new RecurringMessage(
                    OutboxMessage.of("reports", "all", new byte[1]),
                    Schedule.every(Duration.ofDays(1)).withName("report"));
        }
    }

    @RepeatedTest(2)
    void itBeginsAnewInEachTest(@Autowired RecordingOutbox outbox) {
        outbox.advanceTime(Duration.ofHours(60));

        assertThat(outbox.published()).map(RecordedMessage::topic).containsExactly("reports", "reports");
    }
}
