package io.highwater.relay.forwarding;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class KnownTopicsTest {
    private static final Duration TOPIC_TIMEOUT = Duration.ofMinutes(1);

    private final List<String> questions = new ArrayList<>();
    private TopicLookup.Presence answer = TopicLookup.Presence.PRESENT;
    private long nowNs;

    private final KnownTopics topics = new KnownTopics(
            topic -> {
                questions.add(topic);
                pass(Duration.ofSeconds(answer == TopicLookup.Presence.ABSENT ? 20 : 0));
                return answer;
            },
            new Heard(),
            new ForwardingTimeouts(TOPIC_TIMEOUT, Duration.ofMinutes(1), Duration.ofMillis(1)),
            () -> nowNs);

    @Test
    void aTopicInUseIsAskedForOnce() throws InterruptedException {
        for (var minute = 0; minute < 10; minute++) {
            assertThat(topics.contains("busy")).isTrue();
            pass(Duration.ofMinutes(1));
        }

        assertThat(questions).containsExactly("busy");
    }

    @Test
    void anIdleTopicIsForgottenAndItsDeletionNoticed() throws InterruptedException {
        topics.contains("idle");
        pass(Duration.ofMinutes(3));
        topics.contains("busy");
        pass(Duration.ofMinutes(3));
        answer = TopicLookup.Presence.ABSENT;

        assertThat(topics.contains("busy")).isTrue();
        assertThat(topics.contains("idle")).isFalse();
    }

    /// The timeout is measured on a monotonic clock.
    @Test
    @Timeout(10)
    void aMissingTopicIsWaitedForOnceAndFoundWhenItAppears() throws InterruptedException {
        answer = TopicLookup.Presence.ABSENT;
        assertThat(topics.contains("missing")).isFalse();
        var asked = questions.size();

        for (var row = 0; row < 100; row++) {
            assertThat(topics.contains("missing")).isFalse();
        }
        assertThat(questions).hasSize(asked + 100);

        answer = TopicLookup.Presence.PRESENT;
        assertThat(topics.contains("missing")).isTrue();
    }

    private void pass(Duration time) {
        nowNs += time.toNanos();
    }
}
