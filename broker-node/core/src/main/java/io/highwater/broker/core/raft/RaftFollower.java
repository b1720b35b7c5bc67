package io.highwater.broker.core.raft;

import io.highwater.broker.protocol.ErrorCode;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The follower's logic for one epoch: fetches from the leader, one request at a time, and appends the records. It
/// fetches again only after the earlier records are flushed, because each fetch acknowledges them.
final class RaftFollower {
    private final LocalReplica replica;
    private final int epoch;
    private final int leaderId;
    private final RaftSettings settings;
    private final Consumer<RaftEffect> effects;
    private @Nullable RaftRequest inFlight;
    private @Nullable RaftRequest retry;
    private long notBeforeMs;
    private long askedAtMs;
    private long slowestMs;

    RaftFollower(LocalReplica replica, int epoch, int leaderId, RaftSettings settings, Consumer<RaftEffect> effects) {
        this.replica = replica;
        this.epoch = epoch;
        this.leaderId = leaderId;
        this.settings = settings;
        this.effects = effects;
    }

    int leaderId() {
        return leaderId;
    }

    long deadlineMs() {
        return inFlight == null && replica.isFlushed() ? notBeforeMs : Long.MAX_VALUE;
    }

    /// Returns the current fetch timeout, adapted to the leader's recent response times.
    long adaptiveTimeoutMs() {
        return settings.adaptiveTimeoutMs(slowestMs);
    }

    /// Sends the next fetch if it is due.
    void proceed(long nowMs) {
        if (nowMs < deadlineMs()) {
            return;
        }
        RaftRequest next = retry != null ? retry : nextFetch();
        retry = null;
        inFlight = next;
        askedAtMs = nowMs;
        effects.accept(new RaftEffect.Send(leaderId, next));
    }

    private RaftRequest nextFetch() {
        LogPosition end = replica.end();
        return new RaftRequest.Fetch(epoch, replica.key(), end.offset(), end.epoch(), replica.highWatermark());
    }

    /// Whether this is the in-flight request. Responses to earlier fetches may arrive late or twice. The leader
    /// completes a parked fetch as soon as the next one arrives; if that response counted for the new fetch, the
    /// follower would fetch again at once, in an endless loop.
    @SuppressWarnings("ReferenceEquality") // successive requests can be equal
    boolean isAwaiting(RaftRequest request) {
        return request == inFlight;
    }

    void onUnanswered(RaftRequest request, long nowMs) {
        if (isAwaiting(request)) {
            inFlight = null;
            retry = request instanceof RaftRequest.FetchSnapshot ? request : null;
            notBeforeMs = nowMs + settings.retryBackoffMs();
        }
    }

    /// Handles the response of this epoch's leader to the in-flight fetch.
    ///
    /// @return whether the response confirms the leadership
    boolean onAnswer(RaftResponse response, long nowMs) {
        inFlight = null;
        slowestMs = Math.max(nowMs - askedAtMs, slowestMs / 2);
        switch (response) {
            case RaftResponse.Fetched fetched -> onFetched(fetched);
            // Do not advance the high watermark: the leader's refers to records that this log does not have yet.
            case RaftResponse.Diverged diverged -> replica.truncateToHistoryOf(diverged.end());
            case RaftResponse.SnapshotFirst first ->
                retry = new RaftRequest.FetchSnapshot(epoch, replica.key(), first.snapshot(), 0);
            case RaftResponse.SnapshotPart part -> onSnapshotPart(part);
            case RaftResponse.Failed(ErrorCode _, int _, var _) -> {
                notBeforeMs = nowMs + settings.retryBackoffMs();
                return false;
            }
            case RaftResponse.Voted _, RaftResponse.Noted _ -> {
                return false;
            }
        }
        return true;
    }

    private void onFetched(RaftResponse.Fetched fetched) {
        if (replica.append(fetched.records())) {
            effects.accept(new RaftEffect.Flush());
        }
        if (replica.commit(fetched.highWatermark())) {
            effects.accept(new RaftEffect.Committed(replica.highWatermark()));
        }
    }

    private void onSnapshotPart(RaftResponse.SnapshotPart part) {
        replica.log().storeSnapshot(part.snapshot(), part.position(), part.bytes());
        long next = part.position() + part.bytes().sizeInBytes();
        if (next < part.size()) {
            retry = new RaftRequest.FetchSnapshot(epoch, replica.key(), part.snapshot(), next);
            return;
        }
        replica.installSnapshot(part.snapshot());
        effects.accept(new RaftEffect.Committed(replica.highWatermark()));
    }
}
