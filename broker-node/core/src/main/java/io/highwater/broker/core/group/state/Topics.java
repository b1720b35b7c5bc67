package io.highwater.broker.core.group.state;

import io.highwater.broker.protocol.Uuid;
import java.util.Optional;

/// A live view of the cluster's topics.
public interface Topics {
    /// A cluster without topics.
    Topics NONE = new Topics() {
        @Override
        public Optional<Topic> named(String name) {
            return Optional.empty();
        }

        @Override
        public Optional<Topic> withId(Uuid id) {
            return Optional.empty();
        }

        @Override
        public long version() {
            return 0;
        }

        @Override
        public boolean isDeleted(Uuid id) {
            return false;
        }
    };

    Optional<Topic> named(String name);

    Optional<Topic> withId(Uuid id);

    /// Whether the topic with this id has been deleted. False for the zero id, which means unknown.
    default boolean isDeleted(Uuid id) {
        return !id.equals(Uuid.ZERO) && withId(id).isEmpty();
    }

    /// Returns a non-negative version that changes when a topic is created, is deleted or gains partitions, and
    /// when ACLs change. Called on every heartbeat.
    long version();
}
