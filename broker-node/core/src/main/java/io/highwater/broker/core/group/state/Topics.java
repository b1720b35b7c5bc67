package io.highwater.broker.core.group.state;

import io.highwater.broker.protocol.Uuid;
import java.util.Optional;

/// The topics of the cluster, as they are now.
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

    /// Whether the topic that once had this id is gone. False for zero, which stands for an id that is not known.
    default boolean isDeleted(Uuid id) {
        return !id.equals(Uuid.ZERO) && withId(id).isEmpty();
    }

    /// Not negative. It changes when a topic comes, goes or gets more partitions, and when ACLs change. It is asked at
    /// every heartbeat.
    long version();
}
