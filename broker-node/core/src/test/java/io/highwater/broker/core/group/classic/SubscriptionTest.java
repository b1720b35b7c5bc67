package io.highwater.broker.core.group.classic;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SubscriptionTest {
    @Test
    void subscriptionsThatAreNoneAreNotMisread() {
        assertThat(Subscription.topics(new byte[0])).isEmpty();
        assertThat(Subscription.topics(new byte[] {0, 0, 127, 127, 127, 127})).isEmpty();
        assertThat(Subscription.topics(new byte[] {0, 0, 0, 0, 0, 1, 127, 127, 'a'}))
                .isEmpty();
        assertThat(Subscription.topics(new byte[] {0, 0, 0, 0, 0, 1, 0, 1, 'a'}).orElseThrow())
                .containsExactly("a");
    }
}
