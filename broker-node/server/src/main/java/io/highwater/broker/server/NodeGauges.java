package io.highwater.broker.server;

import static io.highwater.broker.server.metrics.Sample.label;

import io.highwater.broker.server.metrics.MetricRegistry;
import io.highwater.broker.server.metrics.Sample;
import io.highwater.broker.server.net.Listeners;
import io.highwater.broker.server.runtime.Node;
import io.highwater.broker.server.runtime.partition.Partition;
import io.highwater.broker.server.runtime.storage.Storage;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/// Figures that are read from the shards when the page is requested. Only on the page's own thread, which may wait.
final class NodeGauges {

    private static final long PATIENCE_SECONDS = 5;

    private final Node node;
    private final Storage storage;
    private final Listeners listeners;

    NodeGauges(Node node, Storage storage, Listeners listeners) {
        this.node = node;
        this.storage = storage;
        this.listeners = listeners;
    }

    void register(MetricRegistry registry) {
        registry.gauge(
                "highwater_connections", "Open connections.", () -> List.of(Sample.of(listeners.connectionCount())));
        registry.gauge(
                "highwater_partitions", "Partitions led by this node.", () -> List.of(Sample.of(sizes().size())));
        registry.gauge(
                "highwater_partitions_offline",
                "Partitions whose disk failed.",
                () -> List.of(Sample.of((double) offline())));
        registry.gauge(
                "highwater_log_directory_offline",
                "Whether a log directory failed, 1, or not, 0.",
                () -> storage.directories().dataPaths().stream()
                        .map(path -> new Sample(
                                label("directory", path.toString()),
                                storage.directories().failed().containsKey(path) ? 1 : 0))
                        .toList());
        registry.gauge(
                "highwater_log_size_bytes",
                "Bytes of all logs.",
                () -> List.of(Sample.of(
                        (double) sizes().stream().mapToLong(Long::longValue).sum())));
    }

    /// Why the node is not well.
    Optional<String> problem() {
        long offline = offline();
        return offline == 0 && storage.directories().failed().isEmpty()
                ? Optional.empty()
                : Optional.of("%s partitions are offline because a disk failed; failed log directories: %s"
                        .formatted(offline, storage.directories().failed().keySet()));
    }

    private long offline() {
        return node.metadata().offline().count();
    }

    private List<Long> sizes() {
        return await(node.partitions().survey(node.shards().first(), Partition::sizeInBytes));
    }

    static <T> T await(CompletionStage<T> answer) {
        return answer.toCompletableFuture()
                .orTimeout(PATIENCE_SECONDS, TimeUnit.SECONDS)
                .join();
    }
}
