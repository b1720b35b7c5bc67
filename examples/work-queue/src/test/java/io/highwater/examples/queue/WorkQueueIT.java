package io.highwater.examples.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.highwater.testkit.EmbeddedBroker;
import io.highwater.testkit.HighwaterTest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.test.annotation.DirtiesContext;

@Tag("full")
@SpringBootTest
@HighwaterTest
@DirtiesContext
@ExtendWith(OutputCaptureExtension.class)
class WorkQueueIT {
    @Autowired
    private EmbeddedBroker broker;

    @Test
    void aJobIsDoneOrRepeatedOrEndsAsADeadLetter(CapturedOutput log) {
        for (String job : List.of("jams-always", "unreadable", "jams-once", "parcel")) {
            broker.send(QueueSetup.TOPIC, job, job, Map.of());
        }

        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() ->
                        assertThat(log).contains("Printed parcel", "Printed jams-once", "jams-always, attempt 3"));
        assertThat(broker.published(QueueSetup.DEAD_LETTERS).await(2))
                .extracting(letter -> letter.key())
                .containsExactlyInAnyOrder("unreadable", "jams-always");
        assertThat(log).doesNotContain("unreadable, attempt 2");
    }
}
