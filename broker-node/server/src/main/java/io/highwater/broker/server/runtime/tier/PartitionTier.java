package io.highwater.broker.server.runtime.tier;

import io.highwater.broker.core.tier.Manifest;
import io.highwater.broker.server.runtime.partition.Lookup;
import io.highwater.broker.server.runtime.partition.Partition;
import io.highwater.broker.server.runtime.partition.RemoteTier;
import io.highwater.broker.settings.Settings;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;

/// The remote tier of one partition: its [RemoteLogTask] writes, its [RemoteLogReader] reads.
final class PartitionTier implements RemoteTier {
    private final Partition partition;
    private final TieringContext context;
    private final RemoteLogReader reader;
    private final RemoteLogTask remoteTask;

    PartitionTier(Partition partition, TieringContext context) {
        var log = new LogView(partition);
        RemoteLog remote = context.archive().open(partition);
        this.partition = partition;
        this.context = context;
        this.reader = new RemoteLogReader(log, remote, context);
        this.remoteTask = new RemoteLogTask(log, remote, context, reader::learn);
    }

    @Override
    public void changed() {
        remoteTask.changed();
    }

    @Override
    public Read read(long offset, int maxBytes, long upper) {
        return reader.read(offset, maxBytes, upper);
    }

    @Override
    public void reached(long localStartOffset) {
        var _ = reader.reach(localStartOffset);
    }

    @Override
    public CompletionStage<Lookup> offsetForTimestamp(long timestamp) {
        return reader.search(timestamp, search -> search.first(timestamp));
    }

    @Override
    public CompletionStage<Lookup> offsetOfMaxTimestamp(long least) {
        return reader.search(least, search -> search.newest(least));
    }

    @Override
    public OptionalLong endOffset() {
        return remoteTask.manifest().stream()
                .mapToLong(manifest -> Math.max(manifest.endOffset(), partition.logStartOffset()))
                .findFirst();
    }

    @Override
    public long sizeInBytes() {
        return remoteTask.manifest().map(Manifest::sizeInBytes).orElse(0L);
    }

    /// Returns false while tiering is stalled, because a follower should then fetch from the leader's disk.
    @Override
    public boolean spares(long offset) {
        return offset < endOffset().orElse(0)
                && context.stallReporter().count() == 0
                && context.live().get(Settings.FOLLOWERS_SKIP_TIERED);
    }

    @Override
    public void skip() {
        remoteTask.skip();
    }
}
