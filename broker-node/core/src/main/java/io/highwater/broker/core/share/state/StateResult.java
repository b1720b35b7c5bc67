package io.highwater.broker.core.share.state;

import io.highwater.broker.protocol.ErrorCode;

/// The result of a [StateRequest].
///
/// @param state meaningful only after a successful read or summary
public record StateResult(ErrorCode error, ShareState state) {
    public static final StateResult UNAVAILABLE = of(ErrorCode.COORDINATOR_NOT_AVAILABLE);

    public static StateResult of(ErrorCode error) {
        return new StateResult(error, ShareState.NONE);
    }
}
