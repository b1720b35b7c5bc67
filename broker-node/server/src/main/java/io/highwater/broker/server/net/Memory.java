package io.highwater.broker.server.net;

import io.highwater.broker.server.limit.ConnectionMemory;
import io.highwater.broker.server.limit.Limit;
import io.highwater.broker.server.limit.Limits;

/// The memory budgets of one class of connections. Unauthenticated clients have separate ones, so that they cannot
/// starve users and other nodes.
///
/// @param largeRequests the pool for frames that need a reservation before they are read
/// @param held the budget for all other memory
record Memory(RequestMemoryPool largeRequests, ConnectionMemory held) {
    static Memory ofUsers(Limits limits) {
        return of(limits, limits.capacity(Limit.LARGE_REQUESTS), Limit.LARGE_REQUESTS, Limit.CONNECTION_MEMORY);
    }

    /// @param largestBytes the maximum size of a login message
    static Memory ofStrangers(Limits limits, int largestBytes) {
        long largeBytes = Math.max(largestBytes, limits.capacity(Limit.LOGIN_MEMORY) / 2);
        return of(limits, largeBytes, Limit.LOGIN_MEMORY, Limit.LOGIN_MEMORY);
    }

    private static Memory of(Limits limits, long largeBytes, Limit large, Limit held) {
        return new Memory(
                new RequestMemoryPool(largeBytes, limits.usage(large)),
                new ConnectionMemory(limits.capacity(held), limits.usage(held)));
    }
}
