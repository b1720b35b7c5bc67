package io.highwater.listeners.internal.retry;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

@ExtendWith(OutputCaptureExtension.class)
class FailureLoggerTest {
    /// Most log patterns print no key-value pairs, and most log lines have no stack trace.
    @Test
    void eachAttemptHasItsReasonInItsMessage(CapturedOutput output) {
        var log = new FailureLogger(new SimpleMeterRegistry());

        log.failedDelivery(new ConsumerRecord<>("notes", 0, 1, "", ""), new IllegalStateException("no reader"), 1);
        log.failedDelivery(new ConsumerRecord<>("notes", 0, 2, "", ""), new IllegalStateException("no book"), 1);

        assertThat(output).containsPattern("notes-0@2 failed with .*no book");
    }
}
