package io.highwater.broker.server.api.transaction;

import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.server.api.Call;

/// Maps `PRODUCER_FENCED` to the error code that the request's version supports (KIP-588).
final class Fencing {
    private Fencing() {}

    /// @param firstVersion the first version of the API that supports `PRODUCER_FENCED`
    static short code(Call call, ErrorCode error, short firstVersion) {
        boolean isUnknown = error == ErrorCode.PRODUCER_FENCED && call.version() < firstVersion;
        return call.code(isUnknown ? ErrorCode.INVALID_PRODUCER_EPOCH : error);
    }
}
