package io.highwater.broker.core.group.classic;

import io.highwater.broker.core.group.state.Caller;

/// A request that is answered later.
record Waiting(long token, short version) {
    static Waiting of(Caller caller) {
        return new Waiting(caller.token(), caller.version());
    }
}
