package io.highwater.broker.core.share.state;

import io.highwater.broker.protocol.ErrorCode;

/// The answer to a [StateRequest].
///
/// @param state says something only after a successful read or summary
public record StateResult(ErrorCode error, ShareState state) {
    public static final StateResult UNAVAILABLE = of(ErrorCode.COORDINATOR_NOT_AVAILABLE);

    public static StateResult of(ErrorCode error) {
        return new StateResult(error, ShareState.NONE);
    }
}
