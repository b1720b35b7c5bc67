package io.highwater.broker.server.api.cluster;

import static io.highwater.broker.core.controller.security.AclOperation.DESCRIBE;
import static io.highwater.broker.core.controller.security.ResourceType.TOPIC;

import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.protocol.message.DescribeLogDirsRequest;
import io.highwater.broker.protocol.message.DescribeLogDirsRequest.DescribableLogDirTopic;
import io.highwater.broker.protocol.message.DescribeLogDirsResponse;
import io.highwater.broker.protocol.message.DescribeLogDirsResponse.DescribeLogDirsPartition;
import io.highwater.broker.protocol.message.DescribeLogDirsResponse.DescribeLogDirsResult;
import io.highwater.broker.protocol.message.DescribeLogDirsResponse.DescribeLogDirsTopic;
import io.highwater.broker.server.api.Api;
import io.highwater.broker.server.api.Call;
import io.highwater.broker.server.api.Handler;
import io.highwater.broker.server.runtime.Node;
import io.highwater.broker.server.runtime.partition.Partition;
import io.highwater.broker.server.runtime.storage.LogManager;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Handles DescribeLogDirs: returns the replicas in each log directory and their sizes, or the error of a failed
/// directory. A tenant sees the sizes of its own topics, and nothing about the directories.
public final class DescribeLogDirsHandler implements Handler<DescribeLogDirsRequest, DescribeLogDirsResponse> {
    private static final Api<DescribeLogDirsRequest, DescribeLogDirsResponse> API =
            Api.of(ApiKey.DESCRIBE_LOG_DIRS, 1, 5, DescribeLogDirsRequest::read);

    private final Node node;
    private final LogManager storage;

    public DescribeLogDirsHandler(Node node, LogManager storage) {
        this.node = node;
        this.storage = storage;
    }

    /// A replica, or the future replica of a move to another log directory.
    private record Replica(Path directory, TopicPartition id, long bytes, long lag, boolean isFuture) {}

    @Override
    public Api<DescribeLogDirsRequest, DescribeLogDirsResponse> api() {
        return API;
    }

    @Override
    public CompletionStage<DescribeLogDirsResponse> handle(Call call, DescribeLogDirsRequest request) {
        boolean isTenant = call.rights().tenant().isPresent();
        Predicate<TopicPartition> isWanted =
                wanted(request.topics()).and(id -> !isTenant || call.rights().has(DESCRIBE, TOPIC, id.topic()));
        return node.partitions().askAll(call.shard(), this::replicas).thenApply(all -> {
            List<Replica> wanted = Stream.concat(all.stream().flatMap(List::stream), notOpen(all))
                    .filter(replica -> isWanted.test(replica.id()))
                    .sorted(Comparator.comparing(
                                    (Replica replica) -> replica.id().topic())
                            .thenComparingInt(replica -> replica.id().partition()))
                    .toList();
            var response = new DescribeLogDirsResponse();
            Set<Path> failed = storage.directories().failed().keySet();
            storage.directories()
                    .dataPaths()
                    .forEach(path -> response.results()
                            .add(failed.contains(path) ? describeFailed(path) : describe(path, wanted)));
            if (isTenant) {
                hideDirectories(response.results());
            }
            return response;
        });
    }

    /// Hides paths and disk sizes. Clients index the directories by name, so each gets a placeholder.
    private static void hideDirectories(List<DescribeLogDirsResult> results) {
        for (int index = 0; index < results.size(); index++) {
            results.get(index)
                    .logDir("log-dir-" + (index + 1))
                    .totalBytes(-1)
                    .usableBytes(-1)
                    .isCordoned(false);
        }
    }

    private List<Replica> replicas(Partition partition) {
        var replicas = new ArrayList<Replica>(1);
        TopicPartition id = partition.id();
        storage.pathOf(id)
                .ifPresent(path ->
                        replicas.add(new Replica(path, id, partition.log().size(), 0, false)));
        partition
                .future()
                .ifPresent(future ->
                        replicas.add(new Replica(future.directory(), id, future.sizeInBytes(), future.lag(), true)));
        return replicas;
    }

    /// Returns the replicas that are temporarily closed, so that they do not appear lost.
    private Stream<Replica> notOpen(List<List<Replica>> open) {
        Set<TopicPartition> others = storage.partitions();
        open.forEach(replicas -> replicas.forEach(replica -> others.remove(replica.id())));
        return others.stream()
                .flatMap(id -> storage.pathOf(id).stream().map(path -> new Replica(path, id, 0, 0, false)));
    }

    private static Predicate<TopicPartition> wanted(@Nullable List<DescribableLogDirTopic> topics) {
        return topics == null
                ? _ -> true
                : topics.stream()
                        .flatMap(topic ->
                                topic.partitions().stream().map(index -> new TopicPartition(topic.topic(), index)))
                        .collect(Collectors.toSet())::contains;
    }

    private static DescribeLogDirsResult describeFailed(Path path) {
        return new DescribeLogDirsResult()
                .logDir(path.toAbsolutePath().normalize().toString())
                .errorCode(ErrorCode.KAFKA_STORAGE_ERROR.code());
    }

    private DescribeLogDirsResult describe(Path path, List<Replica> wanted) {
        var topics = new ArrayList<DescribeLogDirsTopic>();
        for (Replica replica : wanted) {
            if (replica.directory().equals(path)) {
                if (topics.isEmpty()
                        || !topics.getLast().name().equals(replica.id().topic())) {
                    topics.add(new DescribeLogDirsTopic().name(replica.id().topic()));
                }
                topics.getLast()
                        .partitions()
                        .add(new DescribeLogDirsPartition()
                                .partitionIndex(replica.id().partition())
                                .partitionSize(replica.bytes())
                                .offsetLag(replica.lag())
                                .isFutureKey(replica.isFuture()));
            }
        }
        return new DescribeLogDirsResult()
                .logDir(path.toAbsolutePath().normalize().toString())
                .topics(topics)
                .isCordoned(storage.directories().isCordoned(path))
                .totalBytes(path.toFile().getTotalSpace())
                .usableBytes(path.toFile().getUsableSpace());
    }
}
