package io.highwater.broker.core.group.classic;

import io.highwater.broker.core.group.state.Caller;

/// A request whose response is deferred.
record PendingRequest(long token, short version) {
    static PendingRequest of(Caller caller) {
        return new PendingRequest(caller.token(), caller.version());
    }
}
