package io.highwater.broker.server.api;

import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.server.limit.Limit;
import io.highwater.broker.server.limit.Limits;
import java.util.function.LongConsumer;

/// Estimates the memory of one request: its parsed form, and its response if that is not proportional to the request.
/// The estimate is charged to the connection until the response is written.
///
/// Thread-safety: any thread.
public final class RequestMemoryEstimator implements LongConsumer {
    private final ClientConnection connection;
    private final ApiKey api;
    private final Limits limits;
    private long weight;

    RequestMemoryEstimator(ClientConnection connection, ApiKey api, Limits limits) {
        this.connection = connection;
        this.api = api;
        this.limits = limits;
    }

    /// Accounts for memory that is about to be allocated.
    ///
    /// @throws RefusedRequestException if the limit of one request, or of the connection, is exceeded
    @Override
    public synchronized void accept(long bytes) {
        if (weight + bytes > maxBytes()) {
            throw tooLarge();
        }
        weight += bytes;
        if (!connection.memory().add(bytes)) {
            throw new RefusedRequestException("its %s request needs more memory than is left".formatted(api.apiName()));
        }
    }

    /// Returns the memory limit of one request, which also limits a response, excluding its records.
    int maxBytes() {
        return (int) Math.min(limits.capacity(Limit.MESSAGE_SIZE), Integer.MAX_VALUE);
    }

    RefusedRequestException tooLarge() {
        limits.usage(Limit.MESSAGE_SIZE).refused(connection.user().name());
        return new RefusedRequestException("a %s request or its answer would take more than %s bytes of memory"
                .formatted(api.apiName(), maxBytes()));
    }

    /// Drops the charge, once the request's memory is freed or accounted for elsewhere.
    public synchronized void release() {
        if (weight > 0) {
            connection.memory().add(-weight);
            weight = 0;
        }
    }
}
