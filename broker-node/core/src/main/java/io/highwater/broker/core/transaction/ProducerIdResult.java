package io.highwater.broker.core.transaction;

import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.ProducerIdAndEpoch;

/// The answer to InitProducerId and EndTxn.
///
/// @param producer what the client goes on with; [ProducerIdAndEpoch#NONE] after an error
public record ProducerIdResult(ErrorCode error, ProducerIdAndEpoch producer) {
    public static ProducerIdResult of(ProducerIdAndEpoch producer) {
        return new ProducerIdResult(ErrorCode.NONE, producer);
    }

    public static ProducerIdResult refused(ErrorCode error) {
        return new ProducerIdResult(error, ProducerIdAndEpoch.NONE);
    }
}
