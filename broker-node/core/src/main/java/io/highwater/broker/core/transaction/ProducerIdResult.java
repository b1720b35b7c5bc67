package io.highwater.broker.core.transaction;

import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.ProducerIdAndEpoch;

/// The result of InitProducerId or EndTxn.
///
/// @param producer the producer id and epoch that the client uses next; [ProducerIdAndEpoch#NONE] on error
public record ProducerIdResult(ErrorCode error, ProducerIdAndEpoch producer) {
    public static ProducerIdResult of(ProducerIdAndEpoch producer) {
        return new ProducerIdResult(ErrorCode.NONE, producer);
    }

    public static ProducerIdResult refused(ErrorCode error) {
        return new ProducerIdResult(error, ProducerIdAndEpoch.NONE);
    }
}
