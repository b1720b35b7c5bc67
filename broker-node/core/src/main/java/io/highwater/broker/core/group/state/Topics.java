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
    };

    Optional<Topic> named(String name);

    Optional<Topic> withId(Uuid id);

    /// Not negative. It changes when a topic comes, goes or gets more partitions, and when ACLs change. It is asked at
    /// every heartbeat.
    long version();
}
