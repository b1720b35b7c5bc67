package io.highwater.broker.log.cleanup;

import io.highwater.broker.log.index.AbortedTransaction;
import io.highwater.broker.log.producer.ProducerStateManager;
import io.highwater.broker.log.segment.LogSegments;
import io.highwater.broker.log.store.Disk;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Captures the inputs of a compaction on the log's shard, so that the compaction can run without accessing the log.
public record CompactionPlan(
        Disk disk, Path directory, LogSegments segments, ProducerStateManager producers, Compaction.Limits limits) {
    /// Prepares a compaction of the segments before the end of the dirty part.
    ///
    /// @param aborted all aborted transactions with records before that end
    public Compaction prepare(LogToClean dirtiness, List<AbortedTransaction> aborted) {
        var sources = new ArrayList<CompactionSource>();
        for (var i = 0; i < segments.count() - 1; i++) {
            var segment = segments.get(i);
            var next = segments.get(i + 1).baseOffset();
            if (next <= dirtiness.end()) {
                sources.add(new CompactionSource(segment, segment.batches().retain(), segment.files(), next));
            }
        }
        return new Compaction(
                disk, directory, sources, aborted, producers, limits, dirtiness.firstDirtyOffset(), dirtiness.end());
    }
}
