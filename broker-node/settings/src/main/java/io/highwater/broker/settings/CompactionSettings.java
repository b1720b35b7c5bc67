package io.highwater.broker.settings;

import java.util.List;

/// Settings for log compaction: what it removes, when it runs, and its resource limits.
interface CompactionSettings {
    Section COMPACTED = Section.of(Scope.TOPIC, "Compaction of topics");

    Setting<Long> DELETE_RETENTION_MS = COMPACTED
            .longInteger("delete.retention.ms", 86_400_000)
            .atLeast(0)
            .broker("log.cleaner.delete.retention.ms")
            .is("How long the mark of a deleted key survives compaction. A reader that starts from the beginning must"
                    + " be through within that time to notice the deletion.");
    Setting<Double> MIN_CLEANABLE_DIRTY_RATIO = COMPACTED
            .decimal("min.cleanable.dirty.ratio", 0.5)
            .between(0, 1)
            .broker("log.cleaner.min.cleanable.ratio")
            .is("Share of uncompacted bytes in a partition from which it is worth compacting.");
    Setting<Long> MIN_COMPACTION_LAG_MS = COMPACTED
            .longInteger("min.compaction.lag.ms", 0)
            .atLeast(0)
            .broker("log.cleaner.min.compaction.lag.ms")
            .is("How long a record is at least left alone by compaction.");
    Setting<Long> MAX_COMPACTION_LAG_MS = COMPACTED
            .longInteger("max.compaction.lag.ms", Long.MAX_VALUE)
            .atLeast(1)
            .broker("log.cleaner.max.compaction.lag.ms")
            .is("How long a record is left uncompacted at most, however small the dirty share is.");

    Section CLEANER = Section.of(Scope.READ_ONLY, "Compaction of a broker");

    Setting<Integer> CLEANER_THREADS = CLEANER.integer("log.cleaner.threads", 1)
            .atLeast(0)
            .dynamic()
            .is("Logs that are compacted at the same time; 0 turns compaction off.");
    Setting<Double> CLEANER_IO_MAX_BYTES = CLEANER.decimal("log.cleaner.io.max.bytes.per.second", Double.MAX_VALUE)
            .dynamic()
            .is("Bytes per second that compaction may read and write.");
    Setting<Long> CLEANER_DEDUPE_BUFFER_SIZE = CLEANER.longInteger("log.cleaner.dedupe.buffer.size", 134_217_728)
            .dynamic()
            .is("Most memory for the newest offset of each key, shared by all compactions; at least 1 MiB is used.");
    Setting<Integer> CLEANER_IO_BUFFER_SIZE = CLEANER.integer("log.cleaner.io.buffer.size", 524_288)
            .atLeast(0)
            .dynamic()
            .is("Memory for reading and writing, shared by all compactions; at least 4 KiB is used.");
    Setting<Long> CLEANER_BACKOFF_MS = CLEANER.longInteger("log.cleaner.backoff.ms", 15_000)
            .atLeast(0)
            .dynamic()
            .is("How long compaction waits when there was nothing to do.");
    List<Setting<?>> CLEANER_UNSUPPORTED = List.of(
            CLEANER.decimal("log.cleaner.io.buffer.load.factor", 0.9)
                    .dynamic()
                    .withoutEffect("it is always 0.9")
                    .is("How full the memory for the keys may become."),
            CLEANER.bool("log.cleaner.enable", true)
                    .unavailable("log.cleaner.threads=0 turns compaction off")
                    .is("Whether logs are compacted."));
}
