package io.highwater.broker.core.group.consumer;

import io.highwater.broker.core.group.state.Effects;
import io.highwater.broker.core.group.state.Groups;
import io.highwater.broker.core.group.state.Topics;
import io.highwater.broker.protocol.Uuid;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/// The dependencies that all consumer groups of a coordinator share.
///
/// @param settings looks up a group's settings by group id; they can change at any time
/// @param random the source of member ids
record ConsumerGroupContext(
        Groups groups,
        Effects effects,
        Topics topics,
        Function<String, ConsumerSettings> settings,
        RandomGenerator random) {
    ConsumerSettings settingsOf(String groupId) {
        return settings.apply(groupId);
    }

    String newMemberId() {
        return Uuid.random(random).toString();
    }
}
