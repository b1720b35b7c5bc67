package io.highwater.broker.server.gauges;

import static io.highwater.broker.server.metrics.Sample.label;

import io.highwater.broker.core.group.GroupCoordinator;
import io.highwater.broker.core.share.state.SharePartitionKey;
import io.highwater.broker.server.metrics.Family;
import io.highwater.broker.server.metrics.Sample;
import io.highwater.broker.server.runtime.Node;
import io.highwater.broker.server.runtime.shard.Shard;
import io.highwater.broker.server.runtime.share.ShareOffsets;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// Gauges for the lag of the share groups that this node coordinates, and for its pending dead letters. Reading blocks
/// on the shards and on other nodes.
public record ShareGauges(Node node) {
    private static final int MAX_LINES = 2_000;
    /// The timeout for reading the lag, so that a hanging node does not block the other metrics.
    private static final long TIMEOUT_MS = 2_500;

    public List<Family> read() {
        return List.of(
                Family.gauge(
                        "highwater_share_lag_records",
                        "Records that a share group has not finished. At most %s lines, those with the largest lag."
                                .formatted(MAX_LINES),
                        Sample.largest(lags(), MAX_LINES)),
                Family.gauge(
                        "highwater_share_dead_letters_waiting",
                        "Records that a share group has given up and whose dead letters are not written yet.",
                        Sample.largest(deadLetters(), MAX_LINES)));
    }

    private List<Sample> lags() {
        Shard home = node.shards().first();
        var positions = node.groups()
                .readAll(home, ShareGauges::partitions, _ -> List.<SharePartitionKey>of())
                .thenCompose(keys -> node.groups()
                        .shareGroups()
                        .offsets()
                        .of(home, keys.stream().flatMap(List::stream).toList()))
                .toCompletableFuture()
                .completeOnTimeout(List.of(), TIMEOUT_MS, TimeUnit.MILLISECONDS);
        return NodeGauges.await(positions).stream()
                .filter(position -> position.lag() >= 0)
                .map(ShareGauges::sample)
                .toList();
    }

    private static List<SharePartitionKey> partitions(GroupCoordinator coordinator) {
        return coordinator.listGroups(List.of(), List.of("share")).stream()
                .flatMap(group -> coordinator.sharePartitions(group.groupId()).stream()
                        .map(one -> new SharePartitionKey(group.groupId(), one.topicId(), one.index())))
                .toList();
    }

    private static Sample sample(ShareOffsets.Position position) {
        return new Sample(
                String.join(
                        ",",
                        label("group", position.key().groupId()),
                        label("topic", position.id().topic()),
                        label("partition", Integer.toString(position.id().partition()))),
                (double) position.lag());
    }

    private List<Sample> deadLetters() {
        var counts = node.groups()
                .shareGroups()
                .partitions()
                .waitingDeadLetters(node.shards().first());
        return NodeGauges.await(counts).entrySet().stream()
                .map(group -> new Sample(
                        label("group", group.getKey()), group.getValue().doubleValue()))
                .toList();
    }
}
