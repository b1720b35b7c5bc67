package io.highwater.broker.server.runtime.controller;

import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.message.DescribeQuorumRequest;
import io.highwater.broker.protocol.message.DescribeQuorumResponse;
import io.highwater.broker.protocol.wire.Message;
import io.highwater.broker.server.runtime.peer.Peer;
import io.highwater.broker.server.runtime.peer.PeerRequest;
import io.highwater.broker.server.runtime.peer.PeerUnavailableException;
import io.highwater.broker.server.runtime.peer.Peers;
import io.highwater.broker.server.runtime.shard.Shard;
import io.highwater.broker.server.runtime.storage.LogManager;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Sends requests to the active controller on another node, and follows controller changes. A request whose response is
/// lost is sent again, so it must be idempotent.
///
/// Thread-safety: any thread; responses complete on the controller's shard.
public final class ControllerChannel {
    /// The retry interval. It is short, because an election after a leader failure takes only tens of milliseconds.
    private static final long RETRY_MS = 20;

    private static final PeerRequest<DescribeQuorumResponse> HIGH_WATERMARK = new PeerRequest<>(
            ApiKey.DESCRIBE_QUORUM,
            (short) 2,
            new DescribeQuorumRequest()
                    .topics(List.of(new DescribeQuorumRequest.TopicData()
                            .topicName(LogManager.METADATA.topic())
                            .partitions(List.of(new DescribeQuorumRequest.PartitionData())))),
            DescribeQuorumResponse::read,
            1_000);

    private final Shard shard;
    private final Peers peers;
    private final BooleanSupplier isHere;
    private final Supplier<Optional<Peer>> leader;

    /// @param isHere whether this node is the active controller
    /// @param leader supplies the quorum leader, if known; called on the shard
    ControllerChannel(Shard shard, Peers peers, BooleanSupplier isHere, Supplier<Optional<Peer>> leader) {
        this.isHere = isHere;
        this.shard = shard;
        this.peers = peers;
        this.leader = leader;
    }

    /// Retries the request until a response is accepted, or fails with a [NotControllerException] after its
    /// timeout. Completes empty if this node has become the active controller, and must handle the request itself.
    ///
    /// @param counts whether a response comes from the active controller
    public <R extends Message> CompletionStage<Optional<R>> ask(PeerRequest<R> request, Predicate<R> counts) {
        var answer = new CompletableFuture<Optional<R>>();
        shard.run(() -> ask(request, counts, shard.monotonicMs() + request.timeoutMs(), answer));
        return answer;
    }

    /// Requests the high watermark of the metadata log; 0 if this node has become the active controller.
    CompletionStage<Long> committedOffset() {
        return ask(
                        HIGH_WATERMARK,
                        answer ->
                                answer.errorCode() == 0 && onlyPartition(answer).errorCode() == 0)
                .thenApply(answer -> answer.map(known -> onlyPartition(known).highWatermark())
                        .orElse(0L));
    }

    private static DescribeQuorumResponse.PartitionData onlyPartition(DescribeQuorumResponse answer) {
        return answer.topics().getFirst().partitions().getFirst();
    }

    private <R extends Message> void ask(
            PeerRequest<R> request, Predicate<R> counts, long deadlineMs, CompletableFuture<Optional<R>> answer) {
        if (isHere.getAsBoolean()) {
            answer.complete(Optional.empty());
            return;
        }
        long leftMs = deadlineMs - shard.monotonicMs();
        if (leftMs <= 0) {
            answer.completeExceptionally(new NotControllerException(
                    "no controller answered %s within %s ms; a majority of the voters must be alive"
                            .formatted(request.key(), request.timeoutMs())));
            return;
        }
        Optional<Peer> peer = leader.get();
        if (peer.isEmpty()) {
            shard.schedule(RETRY_MS, () -> ask(request, counts, deadlineMs, answer));
            return;
        }
        var attempt = new PeerRequest<>(
                request.key(), request.version(), request.body(), request.reader(), Math.toIntExact(leftMs));
        peers.ask(shard, peer.get(), attempt).whenComplete((response, error) -> {
            if (error == null && counts.test(response)) {
                answer.complete(Optional.of(response));
            } else if (error == null || cause(error) instanceof PeerUnavailableException) {
                shard.schedule(RETRY_MS, () -> ask(request, counts, deadlineMs, answer));
            } else {
                answer.completeExceptionally(error);
            }
        });
    }

    private static Throwable cause(Throwable error) {
        return error instanceof CompletionException && error.getCause() != null ? error.getCause() : error;
    }
}
