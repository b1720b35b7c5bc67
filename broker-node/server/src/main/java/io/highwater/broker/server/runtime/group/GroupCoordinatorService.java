package io.highwater.broker.server.runtime.group;

import io.highwater.broker.core.controller.image.InternalTopics;
import io.highwater.broker.core.group.GroupCoordinator;
import io.highwater.broker.core.group.GroupSettings;
import io.highwater.broker.core.limit.Budget;
import io.highwater.broker.core.transaction.TxnMarker;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.ProducerIdAndEpoch;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.protocol.message.OffsetCommitRequest;
import io.highwater.broker.protocol.message.OffsetCommitResponse;
import io.highwater.broker.protocol.wire.Message;
import io.highwater.broker.server.runtime.cluster.MetadataCache;
import io.highwater.broker.server.runtime.coordinator.CoordinatorRuntime;
import io.highwater.broker.server.runtime.partition.TransactionVerifier;
import io.highwater.broker.server.runtime.shard.Background;
import io.highwater.broker.server.runtime.shard.Shard;
import io.highwater.broker.server.runtime.shard.Shards;
import io.highwater.broker.server.runtime.share.ShareGroups;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/// The entry point to all group coordinators of the node.
///
/// Thread-safety: may be called from any shard; each coordinator is accessed only on its own shard.
public final class GroupCoordinatorService {
    /// The topic that stores group state and committed offsets.
    public static final String OFFSETS_TOPIC = InternalTopics.CONSUMER_OFFSETS;

    private final CoordinatorRuntime<GroupCoordinatorShard> coordinators;
    private final ConsumerGroups consumerGroups;
    private volatile Optional<ShareGroups> shareGroups = Optional.empty();

    public GroupCoordinatorService(
            Shards shards,
            Background background,
            MetadataCache metadata,
            GroupSettings settings,
            ConsumerGroups consumerGroups,
            Budget memory,
            SecureRandom random) {
        this.consumerGroups = consumerGroups;
        this.coordinators = new CoordinatorRuntime<>(
                OFFSETS_TOPIC,
                shards,
                metadata,
                partition -> new GroupCoordinatorShard(
                        partition,
                        new GroupCoordinator(
                                settings,
                                consumerGroups::settingsOf,
                                shareGroups().configs()::membership,
                                consumerGroups,
                                memory,
                                random,
                                _ -> partition.shard().nowMs()),
                        background,
                        metadata,
                        shareGroups().states()));
    }

    public CoordinatorRuntime<?> coordinators() {
        return coordinators;
    }

    /// Sets the share groups, once, before this node leads a partition. They need the controller, which is built
    /// later.
    public void serve(ShareGroups parts) {
        shareGroups = Optional.of(parts);
    }

    public ShareGroups shareGroups() {
        return shareGroups.orElseThrow();
    }

    public ConsumerGroups consumerGroups() {
        return consumerGroups;
    }

    /// Sends a request to the group's coordinator. If it is unavailable, `refusal` maps the error to the response.
    public <R extends Message> CompletionStage<R> ask(
            String groupId,
            Requester requester,
            GroupOperation question,
            Class<R> type,
            Function<ErrorCode, R> refusal) {
        return coordinators.ask(groupId, host -> host.ask(question, requester).thenApply(type::cast), refusal);
    }

    /// Commits offsets in a producer's transaction; otherwise like [#ask].
    public CompletionStage<OffsetCommitResponse> commitInTransaction(
            OffsetCommitRequest request,
            Requester requester,
            ProducerIdAndEpoch producer,
            TransactionVerifier verifier,
            Function<ErrorCode, OffsetCommitResponse> refusal) {
        GroupOperation commit =
                (coordinator, context, nowMs) -> coordinator.onTxnOffsetCommit(request, producer, context, nowMs);
        Function<ErrorCode, CompletionStage<OffsetCommitResponse>> write = verdict -> verdict == ErrorCode.NONE
                ? ask(request.groupId(), requester, commit, OffsetCommitResponse.class, refusal)
                : CompletableFuture.completedFuture(refusal.apply(verdict));
        return coordinators.ask(
                request.groupId(), host -> host.transactions().enter(producer, verifier, write), refusal);
    }

    /// Writes a marker to a partition of the offsets topic; completes when it is committed and has taken effect.
    public CompletionStage<ErrorCode> endTransaction(TopicPartition id, TxnMarker marker, int coordinatorEpoch) {
        return coordinators.askAt(
                id, host -> host.endTransaction(marker, coordinatorEpoch), _ -> ErrorCode.NOT_LEADER_OR_FOLLOWER);
    }

    public <T> CompletionStage<T> read(
            String groupId, Function<GroupCoordinator, T> reading, Function<ErrorCode, T> refusal) {
        return coordinators.ask(
                groupId, host -> CompletableFuture.completedFuture(reading.apply(host.coordinator())), refusal);
    }

    /// Reads from every coordinator of the node; completes on `home`.
    public <T> CompletionStage<List<T>> readAll(
            Shard home, Function<GroupCoordinator, T> reading, Function<ErrorCode, T> refusal) {
        return coordinators.askAll(
                home, host -> CompletableFuture.completedFuture(reading.apply(host.coordinator())), refusal);
    }

    /// Passes the topics that match a regular expression to the group's coordinator, if it is still on this node.
    ///
    /// @param version the [ConsumerGroups#version] before matching began
    public CompletionStage<ErrorCode> regexResolved(String groupId, String regex, List<String> topics, long version) {
        return coordinators.ask(
                groupId,
                host -> {
                    host.regexResolved(groupId, regex, topics, version);
                    return CompletableFuture.completedFuture(ErrorCode.NONE);
                },
                error -> error);
    }

    /// Deletes all groups' committed offsets for the deleted topics.
    public void topicsDeleted(List<String> topics) {
        coordinators.tellAll(host -> host.topicsDeleted(topics));
    }

    /// The client details that a coordinator needs.
    public record Requester(short version, String clientId, String clientHost, String user) {}
}
