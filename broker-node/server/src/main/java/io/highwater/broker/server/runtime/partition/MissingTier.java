package io.highwater.broker.server.runtime.partition;

import io.highwater.broker.protocol.ErrorCode;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The remote tier of a tiered partition on a node without an object store: deletes nothing and reports the problem.
final class MissingTier implements RemoteTier {
    private static final Logger LOG = LoggerFactory.getLogger(MissingTier.class);
    private static final String ADVICE =
            "its topic is tiered; start this node with remote.log.storage.system.enable=true";

    private final Partition partition;
    private boolean hasComplained;

    MissingTier(Partition partition) {
        this.partition = partition;
    }

    @Override
    public void changed() {
        partition.tiering().mayBeBehind(false);
        boolean isMissed =
                partition.isInUse() && partition.log().config().tiering().enabled();
        if (isMissed && !hasComplained) {
            LOG.atError().addKeyValue("partition", partition.id()).log(ADVICE);
        }
        if (isMissed) {
            partition.stall().begin(ADVICE);
        } else if (hasComplained) {
            partition.stall().end();
        }
        hasComplained = isMissed;
    }

    @Override
    public Read read(long offset, int maxBytes, long upper) {
        return new Read.Failed(ErrorCode.KAFKA_STORAGE_ERROR);
    }

    @Override
    public void reached(long localStartOffset) {}

    @Override
    public CompletionStage<Lookup> offsetForTimestamp(long timestamp) {
        return CompletableFuture.completedFuture(Lookup.failed(ErrorCode.KAFKA_STORAGE_ERROR));
    }

    @Override
    public CompletionStage<Lookup> offsetOfMaxTimestamp(long least) {
        return offsetForTimestamp(least);
    }

    @Override
    public OptionalLong endOffset() {
        return OptionalLong.empty();
    }

    @Override
    public long sizeInBytes() {
        return 0;
    }

    @Override
    public boolean spares(long offset) {
        return false;
    }

    @Override
    public void skip() {}
}
