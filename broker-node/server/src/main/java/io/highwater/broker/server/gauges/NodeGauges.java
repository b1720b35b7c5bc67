package io.highwater.broker.server.gauges;

import static io.highwater.broker.server.metrics.Sample.label;

import io.highwater.broker.server.metrics.MetricRegistry;
import io.highwater.broker.server.metrics.Sample;
import io.highwater.broker.server.net.SocketServer;
import io.highwater.broker.server.runtime.Node;
import io.highwater.broker.server.runtime.storage.LogManager;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/// Node gauges that are read from the shards on each scrape. Reading blocks, so only the HTTP thread may do it.
public final class NodeGauges {

    private static final long TIMEOUT_SECONDS = 5;

    /// Maximum number of partitions that `/health` lists by name.
    private static final int NAMED = 10;

    private final Node node;
    private final LogManager storage;
    private final SocketServer listeners;

    public NodeGauges(Node node, LogManager storage, SocketServer listeners) {
        this.node = node;
        this.storage = storage;
        this.listeners = listeners;
    }

    public void register(MetricRegistry registry) {
        registry.gauge(
                "highwater_connections", "Open connections.", () -> List.of(Sample.of(listeners.connectionCount())));
        registry.gauge(
                "highwater_partitions", "Partitions led by this node.", () -> List.of(Sample.of(sizes().size())));
        registry.gauge(
                "highwater_partitions_offline",
                "Partitions whose disk failed.",
                () -> List.of(Sample.of((double) offline())));
        registry.gauge(
                "highwater_stalled_parts",
                "Coordinators and replicas that could not load or go on; /health names them.",
                () -> List.of(Sample.of(node.metadata().stalls().describe().size())));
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

    /// Returns the reason why the node is unhealthy, if it is.
    public Optional<String> problem() {
        var problems = new ArrayList<String>();
        List<String> offline = node.metadata().offline().all().stream()
                .map(String::valueOf)
                .sorted()
                .toList();
        Set<Path> failed = storage.directories().failed().keySet();
        if (!offline.isEmpty() || !failed.isEmpty()) {
            problems.add("%s partitions are offline because their logs cannot be used: %s; failed log directories: %s"
                    .formatted(offline.size(), first(offline), failed));
        }
        List<String> stalls = node.metadata().stalls().describe();
        if (!stalls.isEmpty()) {
            problems.add("%s parts are stalled: %s".formatted(stalls.size(), first(stalls)));
        }
        return problems.stream().reduce((one, other) -> one + "; " + other);
    }

    private static List<String> first(List<String> all) {
        return all.subList(0, Math.min(all.size(), NAMED));
    }

    private long offline() {
        return node.metadata().offline().count();
    }

    private List<Long> sizes() {
        return await(node.partitions()
                .survey(node.shards().first(), partition -> partition.log().size()));
    }

    static <T> T await(CompletionStage<T> answer) {
        return answer.toCompletableFuture()
                .orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .join();
    }
}
