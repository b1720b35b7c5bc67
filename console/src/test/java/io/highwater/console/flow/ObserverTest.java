package io.highwater.console.flow;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.console.kafka.group.Group;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class ObserverTest {
    private static final Topology.Subscription READ = Topology.SUBSCRIPTIONS.getFirst();
    private static final Group SAGAS = group(READ.process() + "-sagas", Duration.ZERO, Set.of(READ.topic()));

    @Test
    void sagasThatKeepUpDoNotHideAListenerThatIsBehind() {
        Group listener = group(READ.process(), Duration.ofMinutes(1), Set.of(READ.topic()));

        assertThat(Observer.slowestReader(READ, List.of(SAGAS, listener))).contains(listener);
    }

    @Test
    void aListenerIsNotBehindInATopicThatOnlyTheSagasRead() {
        Group listener = group(READ.process(), Duration.ofMinutes(1), Set.of("another"));

        assertThat(Observer.slowestReader(READ, List.of(listener, SAGAS))).contains(SAGAS);
    }

    private static Group group(String name, Duration age, Set<String> committedTopics) {
        return new Group(
                new GroupListing(name, Optional.empty(), "", Optional.empty()),
                List.of(new Group.Position(new TopicPartition(READ.topic(), 0), 0, true, 1L, 1, age)),
                "",
                committedTopics);
    }
}
