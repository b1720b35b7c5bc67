package io.highwater.relay.forwarding;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class KnownTopicsTest {
    private final List<String> questions = new ArrayList<>();
    private TopicLookup.Presence answer = TopicLookup.Presence.PRESENT;
    private long nowNs;

    private final KnownTopics topics = new KnownTopics(
            topic -> {
                questions.add(topic);
                return answer;
            },
            new BlockedTopics(),
            new Heard(),
            new ForwardingTimeouts(Duration.ofMinutes(1), Duration.ofMillis(1)),
            () -> nowNs);

    @Test
    void aTopicInUseIsAskedForOnce() throws InterruptedException {
        for (var minute = 0; minute < 10; minute++) {
            assertThat(topics.accepts("busy")).isTrue();
            pass(Duration.ofMinutes(1));
        }

        assertThat(questions).containsExactly("busy");
    }

    @Test
    void anIdleTopicIsForgottenAndItsDeletionNoticed() throws InterruptedException {
        topics.accepts("idle");
        pass(Duration.ofMinutes(3));
        topics.accepts("busy");
        pass(Duration.ofMinutes(3));
        answer = TopicLookup.Presence.ABSENT;

        assertThat(topics.accepts("busy")).isTrue();
        assertThat(topics.accepts("idle")).isFalse();
    }

    @Test
    void aMissingTopicIsAskedForOnceAndStaysBlockedWhenItAppears() throws InterruptedException {
        answer = TopicLookup.Presence.ABSENT;
        assertThat(topics.accepts("missing")).isFalse();

        answer = TopicLookup.Presence.PRESENT;

        assertThat(topics.accepts("missing")).isFalse();
        assertThat(questions).containsExactly("missing");
    }

    private void pass(Duration time) {
        nowNs += time.toNanos();
    }
}
