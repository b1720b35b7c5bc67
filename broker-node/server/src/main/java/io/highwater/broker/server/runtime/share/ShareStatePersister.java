package io.highwater.broker.server.runtime.share;

import io.highwater.broker.core.controller.image.PartitionImage;
import io.highwater.broker.core.group.share.StateChange;
import io.highwater.broker.core.limit.Budget;
import io.highwater.broker.core.share.state.ShareCoordinator;
import io.highwater.broker.core.share.state.SharePartitionKey;
import io.highwater.broker.core.share.state.StateRequest;
import io.highwater.broker.core.share.state.StateResult;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.highwater.broker.server.limit.Limit;
import io.highwater.broker.server.runtime.coordinator.CoordinatorRuntime;
import io.highwater.broker.server.runtime.shard.ScatterGather;
import io.highwater.broker.server.runtime.shard.Shard;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.stream.Gatherers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Sends share state requests to the share coordinators, whether local or remote.
///
/// Thread-safety: any shard.
public final class ShareStatePersister {
    private static final Logger LOG = LoggerFactory.getLogger(ShareStatePersister.class);
    /// The retry timeout, long enough for a coordinator failover after a process has died.
    private static final long TIMEOUT_MS = 5_000;

    private static final long FIRST_BACKOFF_MS = 10;
    private static final long MAX_BACKOFF_MS = 250;
    /// Maximum concurrent requests per caller.
    private static final int AT_ONCE = 200;

    private final ShareGroups.Setup node;
    private final CreatableTopic topic;
    private final CoordinatorRuntime<ShareCoordinatorShard> coordinators;
    private final RateLimitedLogger warnings = new RateLimitedLogger(LOG);

    ShareStatePersister(ShareGroups.Setup node, CreatableTopic topic) {
        Budget memory = node.limits().budget(Limit.SHARE_STATES);
        this.node = node;
        this.topic = topic;
        this.coordinators = new CoordinatorRuntime<>(
                topic.name(),
                node.shards(),
                node.metadata(),
                partition -> new ShareCoordinatorShard(
                        partition,
                        new ShareCoordinator(
                                memory,
                                group -> node.metadata().tenantOwning(group).orElse(Budget.ANONYMOUS)),
                        node.background()));
    }

    public CoordinatorRuntime<?> coordinators() {
        return coordinators;
    }

    /// Queries the key's coordinator if it is on this node. May complete on any shard.
    public CompletionStage<StateResult> askHere(SharePartitionKey key, StateRequest request) {
        return coordinators.ask(key.coordinatorKey(), host -> host.ask(key, request), StateResult::of);
    }

    /// Executes a group coordinator's state change. Completes on `home` with the first error, or `NONE`.
    ///
    /// @param isWanted whether that group coordinator is still active; called on `home`
    public CompletionStage<ErrorCode> change(Shard home, StateChange change, BooleanSupplier isWanted) {
        return ensureTopic()
                .thenComposeAsync(
                        error -> error == ErrorCode.NONE
                                ? carryOut(home, change, isWanted)
                                : withoutTopic(home, change, error),
                        home);
    }

    private CompletionStage<ErrorCode> carryOut(Shard home, StateChange change, BooleanSupplier isWanted) {
        var requests = new LinkedHashMap<SharePartitionKey, StateRequest>();
        change.startOffsets()
                .forEach((one, offset) -> requests.put(
                        new SharePartitionKey(change.groupId(), one.topicId(), one.index()),
                        new StateRequest.Initialize(change.stateEpoch(), offset)));
        change.deletions()
                .forEach(one -> requests.put(
                        new SharePartitionKey(change.groupId(), one.topicId(), one.index()),
                        new StateRequest.Delete()));
        long deadlineMs = home.monotonicMs() + TIMEOUT_MS;
        var all = new ArrayList<Attempts>();
        requests.forEach((key, request) -> all.add(new Attempts(home, key, request, isWanted, deadlineMs)));
        return inPortions(home, all).thenApply(results -> firstError(home, change.groupId(), results));
    }

    private CompletionStage<ErrorCode> withoutTopic(Shard home, StateChange change, ErrorCode reason) {
        warnings.about(change.groupId(), home)
                .addKeyValue("replicas", topic.replicationFactor())
                .log("a share group waits: {} cannot be created: {}", topic.name(), reason.message());
        return CompletableFuture.completedFuture(ErrorCode.COORDINATOR_NOT_AVAILABLE);
    }

    private CompletionStage<ErrorCode> ensureTopic() {
        return node.metadata().partitionCount(topic.name()) > 0
                ? CompletableFuture.completedFuture(ErrorCode.NONE)
                : node.creation().apply(topic);
    }

    private ErrorCode firstError(Shard home, String groupId, List<StateResult> results) {
        var failure = results.stream()
                .map(StateResult::error)
                .filter(error -> error != ErrorCode.NONE)
                .findFirst();
        failure.ifPresent(error ->
                warnings.about(groupId, home).log("a share group waits for {}: {}", topic.name(), error.message()));
        return failure.orElse(ErrorCode.NONE);
    }

    /// Reads the state summaries, with one attempt per key. Must be called on `home`, and completes there.
    CompletionStage<List<StateResult>> summarize(Shard home, List<SharePartitionKey> keys) {
        if (node.metadata().partitionCount(topic.name()) == 0) {
            return CompletableFuture.completedFuture(Collections.nCopies(keys.size(), StateResult.of(ErrorCode.NONE)));
        }
        long deadlineMs = home.monotonicMs() + TIMEOUT_MS;
        BooleanSupplier isInTime = () -> home.monotonicMs() < deadlineMs;
        var all = keys.stream()
                .map(key -> new Attempts(home, key, new StateRequest.Summarize(), isInTime, Long.MIN_VALUE))
                .toList();
        return inPortions(home, all);
    }

    /// Retries for a few seconds until a coordinator responds. Called on `home`; completes there, never
    /// synchronously.
    CompletionStage<StateResult> ask(
            Shard home, SharePartitionKey key, StateRequest request, BooleanSupplier isWanted) {
        return new Attempts(home, key, request, isWanted, home.monotonicMs() + TIMEOUT_MS).start();
    }

    private static CompletionStage<List<StateResult>> inPortions(Shard home, List<Attempts> all) {
        var results = new ArrayList<StateResult>();
        CompletionStage<?> done = CompletableFuture.completedFuture(results);
        for (var portion : all.stream().gather(Gatherers.windowFixed(AT_ONCE)).toList()) {
            done = done.thenCompose(_ -> ScatterGather.gather(home, portion, _ -> home, Attempts::start))
                    .thenAccept(results::addAll);
        }
        return done.thenApply(_ -> results);
    }

    /// One request in progress, with its retries.
    private final class Attempts {
        private final Shard home;
        private final SharePartitionKey key;
        private final StateRequest request;
        private final BooleanSupplier isWanted;
        private final long deadlineMs;
        private final CompletableFuture<StateResult> result = new CompletableFuture<>();

        Attempts(Shard home, SharePartitionKey key, StateRequest request, BooleanSupplier isWanted, long deadlineMs) {
            this.home = home;
            this.key = key;
            this.request = request;
            this.isWanted = isWanted;
            this.deadlineMs = deadlineMs;
        }

        CompletionStage<StateResult> start() {
            attempt(FIRST_BACKOFF_MS);
            return result;
        }

        private void attempt(long backoffMs) {
            send().exceptionally(_ -> StateResult.UNAVAILABLE)
                    .thenAcceptAsync(answer -> answered(answer, backoffMs), home);
        }

        private void answered(StateResult answer, long backoffMs) {
            boolean isAbsent = switch (answer.error()) {
                case NOT_COORDINATOR, COORDINATOR_NOT_AVAILABLE, COORDINATOR_LOAD_IN_PROGRESS -> true;
                default -> false;
            };
            if (isAbsent && home.monotonicMs() < deadlineMs && isWanted.getAsBoolean()) {
                home.schedule(backoffMs, () -> attempt(Math.min(2 * backoffMs, MAX_BACKOFF_MS)));
            } else {
                result.complete(isAbsent ? StateResult.UNAVAILABLE : answer);
            }
        }

        private CompletionStage<StateResult> send() {
            int coordinator =
                    isWanted.getAsBoolean() ? coordinators.nodeOf(key.coordinatorKey()) : PartitionImage.NO_LEADER;
            return coordinator == node.nodeId()
                    ? askHere(key, request)
                    : node.metadata()
                            .peer(coordinator)
                            .map(peer -> new StateCall(node.peers(), home, peer, key).send(request))
                            .orElseGet(() -> CompletableFuture.completedFuture(StateResult.UNAVAILABLE));
        }
    }
}
