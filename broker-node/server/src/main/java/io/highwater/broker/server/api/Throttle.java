package io.highwater.broker.server.api;

import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.wire.Message;
import io.highwater.broker.protocol.wire.Throttleable;
import io.highwater.broker.server.runtime.quota.ClientQuotaManager;
import java.util.concurrent.CompletionStage;
import java.util.function.IntConsumer;

/// Charges a completed request to its client's quotas, and sets the throttle time in the response. If the handler has
/// already set one (for fetched bytes or created partitions), the longer time applies.
///
/// The request time is the time that the connection's shard spent starting the request. On a node with one shard, that
/// is all of its processing time.
final class Throttle {
    private final ClientQuotaManager quotas;

    Throttle(ClientQuotaManager quotas) {
        this.quotas = quotas;
    }

    boolean isNeeded() {
        return quotas.areInForce();
    }

    /// Charges the quotas and calls `then` with the throttle time in ms. Both run on the connection's shard.
    void judge(Call call, int requestBytes, long workedNanos, boolean answered, Message response, IntConsumer then) {
        int already = response instanceof Throttleable throttleable ? throttleable.throttleTimeMs() : 0;
        charge(call, requestBytes, workedNanos, answered)
                .whenComplete((ms, error) -> call.shard().run(() -> {
                    int throttleMs = Math.max(already, error == null ? ms : 0);
                    if (response instanceof Throttleable throttleable && throttleMs > 0) {
                        throttleable.throttleTimeMs(throttleMs);
                    }
                    then.accept(throttleMs);
                }));
    }

    /// Charges the quotas. Time is not charged without a response, which would have to carry the throttle time.
    private CompletionStage<Integer> charge(Call call, int requestBytes, long workedNanos, boolean answered) {
        if (call.api() != ApiKey.PRODUCE) {
            return quotas.worked(call.client(), workedNanos);
        }
        var produced = quotas.produced(call.client(), requestBytes);
        return answered ? quotas.worked(call.client(), workedNanos).thenCombine(produced, Math::max) : produced;
    }
}
