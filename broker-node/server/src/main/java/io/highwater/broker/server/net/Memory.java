package io.highwater.broker.server.net;

import io.highwater.broker.server.limit.ConnectionMemory;
import io.highwater.broker.server.limit.Limit;
import io.highwater.broker.server.limit.Limits;

/// What a class of connections shares. Clients that have not logged in have their own, so that they never take what
/// users and other nodes need.
///
/// @param largeRequests for frames that are too large to be read without asking
/// @param held          for everything else
record Memory(RequestMemoryPool largeRequests, ConnectionMemory held) {
    static Memory ofUsers(Limits limits) {
        return of(limits, limits.capacity(Limit.LARGE_REQUESTS), Limit.LARGE_REQUESTS, Limit.CONNECTION_MEMORY);
    }

    /// @param largestBytes the largest message of a login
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
