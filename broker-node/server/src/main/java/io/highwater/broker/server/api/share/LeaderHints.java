package io.highwater.broker.server.api.share;

import io.highwater.broker.core.controller.image.MetadataImage;
import io.highwater.broker.core.controller.image.PartitionImage;
import io.highwater.broker.core.share.state.SharePartitionKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.server.api.Call;
import io.highwater.broker.server.runtime.Node;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Collects the current leaders to include in one response to a client that contacted the wrong node (KIP-951).
final class LeaderHints {
    private static final Hint UNKNOWN = new Hint(-1, -1);
    /// The values that Apache Kafka sends when clients do not read the leader fields.
    private static final Hint UNUSED = new Hint(0, 0);

    private final MetadataImage image;
    private final String listener;
    private final Map<Integer, Address> named = new TreeMap<>();

    record Hint(int leaderId, int leaderEpoch) {}

    record Address(
            int nodeId, String host, int port, @Nullable String rack) {}

    LeaderHints(Node node, Call call) {
        this.image = node.metadata().image();
        this.listener = call.connection().listener();
    }

    Hint after(ErrorCode error, SharePartitionKey key) {
        return error == ErrorCode.NOT_LEADER_OR_FOLLOWER
                ? image.topic(key.topicId())
                        .flatMap(topic -> topic.partition(key.partition()))
                        .flatMap(this::hint)
                        .orElse(UNKNOWN)
                : UNUSED;
    }

    private Optional<Hint> hint(PartitionImage partition) {
        Optional<Address> address = Optional.ofNullable(image.brokers().get(partition.leader()))
                .flatMap(broker -> broker.endpoint(listener)
                        .map(at -> new Address(
                                broker.id(), at.host(), at.port(), broker.rack().orElse(null))));
        address.ifPresent(known -> named.put(known.nodeId, known));
        return address.map(_ -> new Hint(partition.leader(), partition.leaderEpoch()));
    }

    /// Returns the addresses of the leaders in the hints so far.
    Stream<Address> addresses() {
        return named.values().stream();
    }
}
