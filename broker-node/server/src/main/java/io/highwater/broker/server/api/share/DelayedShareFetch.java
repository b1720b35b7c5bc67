package io.highwater.broker.server.api.share;

import io.highwater.broker.core.share.FetchBudget;
import io.highwater.broker.core.share.state.SharePartitionKey;
import io.highwater.broker.log.segment.FileRecords;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.ShareFetchRequest;
import io.highwater.broker.server.api.Call;
import io.highwater.broker.server.runtime.shard.Shard;
import io.highwater.broker.server.runtime.share.Acquisition;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// Acquires the records for one ShareFetch, and waits if there are none. An acquisition cannot be undone, so the
/// partitions are queried one at a time until the request has enough.
///
/// Thread-safety: none; owned by the shard of its session.
final class DelayedShareFetch {
    /// Caps the wait: while a connection is not being read, only writing a response detects a disconnect.
    static final int MAX_WAIT_MS = 30_000;

    private static final byte RECORD_LIMIT = 1;

    private final Call call;
    private final ShareSession session;
    private final FetchBudget demand;
    private final int maxWaitMs;
    private final Map<SharePartitionKey, Acquisition> found = new LinkedHashMap<>();
    private final List<ShareSession.Link> served = new ArrayList<>();
    private final CompletableFuture<Map<SharePartitionKey, Acquisition>> result = new CompletableFuture<>();
    private int minBytes;
    private int bytesLeft;
    private boolean mayWait;
    private boolean isAsking;
    private boolean isStopped;
    private Shard.@Nullable Timer timer;

    /// @param maxBytes the node's response size limit for this client
    DelayedShareFetch(Call call, ShareSession session, ShareFetchRequest request, int maxBytes) {
        this.call = call;
        this.session = session;
        this.demand = new FetchBudget(session.id(), request.maxRecords(), request.shareAcquireMode() == RECORD_LIMIT);
        this.maxWaitMs = Math.min(request.maxWaitMs(), MAX_WAIT_MS);
        this.mayWait = maxWaitMs > 0;
        this.bytesLeft = Math.max(1, Math.min(request.maxBytes(), maxBytes));
        this.minBytes = mayWait ? Math.min(request.minBytes(), bytesLeft) : 0;
    }

    /// Completes with the partitions that have records or an error.
    CompletionStage<Map<SharePartitionKey, Acquisition>> start() {
        session.serve(this);
        if (mayWait) {
            timer = session.shard().schedule(maxWaitMs, this::expire);
        }
        proceed();
        return result;
    }

    /// Queries the next due partition, completes the fetch, or keeps waiting.
    void proceed() {
        if (isAsking || result.isDone()) {
            return;
        }
        boolean isEnough = isStopped || demand.isMet() || bytesLeft <= 0 || session.isEmpty();
        Optional<ShareSession.Link> next = isEnough ? Optional.empty() : session.takeDue();
        while (next.isPresent() && found.containsKey(next.get().key())) {
            next = session.takeDue();
        }
        if (next.isPresent()) {
            ask(next.get());
        } else if (isEnough || !mayWait) {
            finish();
            result.complete(found);
        }
    }

    /// Completes the fetch with the records acquired so far.
    void stop() {
        isStopped = true;
        proceed();
    }

    private void ask(ShareSession.Link link) {
        isAsking = true;
        link.acquire(call, new Acquisition.Params(demand, minBytes, bytesLeft))
                .whenCompleteAsync(
                        (acquisition, error) -> {
                            isAsking = false;
                            if (error == null) {
                                take(link, acquisition);
                                proceed();
                            } else {
                                found.values().forEach(one -> one.records().ifPresent(FileRecords::release));
                                finish();
                                result.completeExceptionally(error);
                            }
                        },
                        session.shard());
    }

    private void take(ShareSession.Link link, Acquisition acquisition) {
        if (acquisition.records().isPresent() || acquisition.error() != ErrorCode.NONE) {
            found.put(link.key(), acquisition);
            served.add(link);
            bytesLeft -= acquisition.records().map(FileRecords::sizeInBytes).orElse(0);
        } else if (acquisition.mayHaveMore()) {
            link.makeDue();
            // The read skipped aborted records. Gigabytes more may follow, so stop once the wait is over.
            isStopped |= !mayWait;
        }
        if (link.isUrgent(acquisition)) {
            endWaiting();
        }
    }

    private void expire() {
        endWaiting();
        proceed();
    }

    /// Stops waiting and drops `minBytes`, so that the response includes partitions with less data.
    private void endWaiting() {
        mayWait = false;
        if (minBytes > 1) {
            minBytes = 0;
            session.makeAllDue();
        }
    }

    /// Ends the fetch, and moves the partitions that returned records to the end of the session's queue.
    private void finish() {
        if (timer != null) {
            timer.cancel();
        }
        session.answered(this);
        served.forEach(ShareSession.Link::takeLastTurn);
    }
}
