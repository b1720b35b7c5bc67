package io.highwater.broker.settings;

import java.util.List;

/// Settings for log directories, retention, segments, durability and messages.
interface LogSettings {
    Section DIRECTORIES = Section.of(Scope.READ_ONLY, "Log directories");

    Setting<List<String>> LOG_DIR =
            DIRECTORIES.list("log.dir", "./data/broker").is("The folder of the logs when log.dirs is not set.");
    Setting<List<String>> LOG_DIRS = DIRECTORIES.list("log.dirs", null).is("The folders of the logs.");
    Setting<List<String>> CORDONED_LOG_DIRS =
            DIRECTORIES.list("cordoned.log.dirs", "").dynamic().is("Folders that get no new partitions, or * for all.");
    Setting<Integer> RECOVERY_THREADS = DIRECTORIES
            .integer("num.recovery.threads.per.data.dir", 2)
            .atLeast(1)
            .dynamic()
            .is("Threads that open the logs of each folder at the start. A change while the broker runs has no effect:"
                    + " the next start reads the configuration file.");
    Setting<Integer> BACKGROUND_THREADS = DIRECTORIES
            .integer("highwater.background.threads", 2)
            .between(1, 64)
            .is("Threads that recover, open and delete.");
    Setting<Long> JOURNAL_BYTES = DIRECTORIES
            .longInteger("highwater.journal.bytes", 33_554_432)
            .atLeast(0)
            .is("Size of the journal of each log directory, through which partitions with flush.mode=group-commit"
                    + " share an fsync; with 0 each has its own.");
    Setting<Long> DISK_RESERVE_BYTES = DIRECTORIES
            .longInteger("highwater.disk.reserve.bytes", -1)
            .atLeast(-1)
            .is("Free space below which a log directory refuses producers, so that the node can still start and"
                    + " delete; -1 is 64 MiB, or an eighth of a disk below 512 MiB, and 0 is none.");
    Setting<Long> SCRUB_BYTES_PER_SECOND = DIRECTORIES
            .longInteger("highwater.scrub.bytes.per.second", 2_097_152)
            .atLeast(0)
            .is("How fast closed segments are read again to find damage; 0 is never.");
    Setting<Long> SCRUB_INTERVAL_MS = DIRECTORIES
            .longInteger("highwater.scrub.interval.ms", 604_800_000)
            .atLeast(1)
            .is("Time between two such rounds over all segments.");
    Setting<Long> LOG_RETENTION_CHECK_INTERVAL_MS = DIRECTORIES
            .longInteger("log.retention.check.interval.ms", 300_000)
            .atLeast(1)
            .is("Time between two searches for segments that may be deleted.");
    List<Setting<?>> DIRECTORIES_UNSUPPORTED = List.of(
            DIRECTORIES
                    .integer("background.threads", 10)
                    .atLeast(1)
                    .dynamic()
                    .withoutEffect("highwater.background.threads counts them")
                    .is("Threads for work aside."),
            DIRECTORIES
                    .longInteger("log.dir.failure.timeout.ms", 30_000)
                    .atLeast(1)
                    .withoutEffect("a failed folder takes its partitions offline at once")
                    .is("How long a node with a failed folder waits for the controller before it stops."),
            DIRECTORIES
                    .longInteger("log.initial.task.delay.ms", 30_000)
                    .atLeast(0)
                    .withoutEffect("tasks start when there is something to do")
                    .is("Time before the first retention, flush and checkpoint."),
            DIRECTORIES
                    .integer("log.flush.offset.checkpoint.interval.ms", 60_000)
                    .atLeast(0)
                    .withoutEffect("checkpoints are written once a minute")
                    .is("How often recovery points are written."),
            DIRECTORIES
                    .integer("log.flush.start.offset.checkpoint.interval.ms", 60_000)
                    .atLeast(0)
                    .withoutEffect("checkpoints are written once a minute")
                    .is("How often log start offsets are written."));

    Section RETENTION = Section.of(Scope.TOPIC, "Retention");

    Setting<List<String>> CLEANUP_POLICY = RETENTION
            .list("cleanup.policy", "delete")
            .among("compact", "delete")
            .broker("log.cleanup.policy")
            .is("How old data goes. 'delete' drops whole segments by age and size, 'compact' keeps the newest record"
                    + " of every key, both together do both. A topic with 'compact' accepts only records with a"
                    + " key.");
    Setting<Long> RETENTION_MS = RETENTION
            .longInteger("retention.ms", 604_800_000)
            .atLeast(-1)
            .broker("log.retention.ms")
            .brokerMinutes("log.retention.minutes")
            .brokerHours("log.retention.hours")
            .is("How long records are kept at least under the policy 'delete', counted from the newest record of their"
                    + " segment; -1 keeps them for ever.");
    Setting<Long> RETENTION_BYTES = RETENTION
            .longInteger("retention.bytes", -1)
            .broker("log.retention.bytes")
            .is("Size of a partition above which its oldest segments go under the policy 'delete'; -1 sets no limit.");
    Setting<Long> FILE_DELETE_DELAY_MS = RETENTION
            .longInteger("file.delete.delay.ms", 60_000)
            .atLeast(0)
            .broker("log.segment.delete.delay.ms")
            .is("How long a deleted segment stays on disk under another name, so that readers can finish.");

    Section SEGMENTS = Section.of(Scope.TOPIC, "Segments");

    Setting<Integer> SEGMENT_BYTES = SEGMENTS.integer("segment.bytes", 1_073_741_824)
            .atLeast(1_048_576)
            .broker("log.segment.bytes")
            .is("Size at which a new segment begins. Only whole segments are deleted or compacted.");
    Setting<Integer> INTERNAL_SEGMENT_BYTES = SEGMENTS.<Integer>define("internal.segment.bytes", Type.INT, null)
            .atLeast(1)
            .is("Replaces segment.bytes where tests need segments that are smaller than it allows.");
    Setting<Long> SEGMENT_MS = SEGMENTS.longInteger("segment.ms", 604_800_000)
            .atLeast(1)
            .broker("log.roll.ms")
            .brokerHours("log.roll.hours")
            .is("Age at which a new segment begins even if the current one is not full.");
    Setting<Integer> SEGMENT_INDEX_BYTES = SEGMENTS.integer("segment.index.bytes", 10_485_760)
            .atLeast(4)
            .broker("log.index.size.max.bytes")
            .is("Largest size of the index of a segment; a full index begins a new segment.");
    Setting<Integer> INDEX_INTERVAL_BYTES = SEGMENTS.integer("index.interval.bytes", 4096)
            .atLeast(0)
            .broker("log.index.interval.bytes")
            .is("How many bytes of records lie between two index entries. A smaller value finds faster and takes more"
                    + " space.");
    List<Setting<?>> SEGMENTS_UNSUPPORTED = List.of(
            SEGMENTS.longInteger("segment.jitter.ms", 0)
                    .atLeast(0)
                    .broker("log.roll.jitter.ms")
                    .brokerHours("log.roll.jitter.hours")
                    .withoutEffect("segments roll without jitter")
                    .is("Largest random part that is taken off segment.ms, so that not all partitions roll at once."),
            SEGMENTS.bool("preallocate", false)
                    .broker("log.preallocate")
                    .withoutEffect("a segment grows with its records")
                    .is("Whether the disk space of a segment is claimed when it is created."));

    Section DURABILITY = Section.of(Scope.TOPIC, "Durability");

    Setting<String> FLUSH_MODE = DURABILITY
            .text("flush.mode", "group-commit")
            .among("group-commit", "page-cache")
            .broker("flush.mode")
            .is("When a write counts as durable. 'group-commit' answers after an fsync that all waiting writes share;"
                    + " 'page-cache' leaves writing back to the operating system and relies on replicas that do not"
                    + " lose power together.");
    Setting<Integer> MIN_INSYNC_REPLICAS = DURABILITY
            .integer("min.insync.replicas", 1)
            .atLeast(1)
            .broker("min.insync.replicas")
            .is("How many replicas must be in sync for a write with acks=all to be accepted. Brokers must agree on"
                    + " it, so it cannot be set for a single one while it runs. If it is set nowhere, a new topic with"
                    + " three or more replicas gets 2.");
    Setting<Boolean> UNCLEAN_LEADER_ELECTION = DURABILITY
            .bool("unclean.leader.election.enable", false)
            .broker("unclean.leader.election.enable")
            .is("Whether a replica that is not in sync may lead when no other is left. That loses records.");
    Setting<Long> FLUSH_MESSAGES = DURABILITY
            .longInteger("flush.messages", Long.MAX_VALUE)
            .atLeast(1)
            .broker("log.flush.interval.messages")
            .is("Most records that may be acknowledged without an fsync. With any limit, each write waits for one,"
                    + " even with flush.mode=page-cache.");
    Setting<Long> FLUSH_MS = DURABILITY
            .longInteger("flush.ms", Long.MAX_VALUE)
            .atLeast(0)
            .broker("log.flush.interval.ms")
            .broker("log.flush.scheduler.interval.ms")
            .is("Longest time that a record may stay without an fsync. With any limit, each write waits for one,"
                    + " even with flush.mode=page-cache.");

    Section MESSAGES = Section.of(Scope.TOPIC, "Messages");

    Setting<Integer> MAX_MESSAGE_BYTES = MESSAGES.integer("max.message.bytes", 1_048_588)
            .atLeast(0)
            .broker("message.max.bytes")
            .is("Largest batch of records that is accepted, as it is sent and as it is stored.");
    Setting<String> MESSAGE_TIMESTAMP_TYPE = MESSAGES.text("message.timestamp.type", "CreateTime")
            .among("CreateTime", "LogAppendTime")
            .broker("log.message.timestamp.type")
            .is("Whose clock stamps the records: the producer's (CreateTime) or the broker's (LogAppendTime).");
    Setting<Long> MESSAGE_TIMESTAMP_BEFORE_MAX_MS = MESSAGES.longInteger(
                    "message.timestamp.before.max.ms", Long.MAX_VALUE)
            .atLeast(0)
            .broker("log.message.timestamp.before.max.ms")
            .is("How far a producer's timestamp may lie in the past; older records are refused.");
    Setting<Long> MESSAGE_TIMESTAMP_AFTER_MAX_MS = MESSAGES.longInteger("message.timestamp.after.max.ms", 3_600_000)
            .atLeast(0)
            .broker("log.message.timestamp.after.max.ms")
            .is("How far a producer's timestamp may lie in the future. Later records are refused, because they would"
                    + " keep their segment from expiring.");
    Setting<String> COMPRESSION_TYPE = MESSAGES.text("compression.type", "producer")
            .among("uncompressed", "zstd", "lz4", "snappy", "gzip", "producer")
            .broker("compression.type")
            .is("Codec of the records on disk. 'producer' keeps what the producer chose and is the cheapest; any other"
                    + " codec makes the broker compress batches that come with another one.");
    Setting<Integer> COMPRESSION_GZIP_LEVEL = MESSAGES.integer("compression.gzip.level", -1)
            .betweenOr(1, 9, -1)
            .broker("compression.gzip.level")
            .is("Effort of gzip when the broker compresses; -1 is gzip's own default.");
    Setting<Integer> COMPRESSION_LZ4_LEVEL = MESSAGES.integer("compression.lz4.level", 9)
            .between(1, 17)
            .broker("compression.lz4.level")
            .is("Effort of lz4 when the broker compresses.");
    Setting<Integer> COMPRESSION_ZSTD_LEVEL = MESSAGES.integer("compression.zstd.level", 3)
            .between(-131_072, 22)
            .broker("compression.zstd.level")
            .is("Effort of zstd when the broker compresses.");
    List<Setting<?>> MESSAGES_UNSUPPORTED = List.of(MESSAGES.integer("max.decompressed.message.bytes", 2_147_483_639)
            .between(1, 2_147_483_639)
            .broker("max.decompressed.message.bytes")
            .withoutEffect("the broker limits the size of a whole batch without compression")
            .is("Largest record that is accepted, without compression."));
}
