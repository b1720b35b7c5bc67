package io.highwater.broker.log;

import io.highwater.broker.log.cleanup.CompactionConfig;
import io.highwater.broker.protocol.record.TargetCompression;
import io.highwater.broker.protocol.record.TimestampType;
import io.highwater.broker.settings.Settings;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// The configuration of one log, from the topic configs in [Settings]. `-1` means "no limit" where it does in Kafka.
///
/// @param segmentBytes the size at which the active segment rolls; `segment.bytes`
/// @param segmentMs the age at which the active segment rolls on the next append; `segment.ms`
/// @param segmentIndexBytes the size at which an index is full; `segment.index.bytes`
/// @param indexIntervalBytes the bytes of records between two index entries; `index.interval.bytes`
/// @param maxMessageBytes the largest batch that a client may send; `max.message.bytes`
/// @param retentionMs how long records are kept; `retention.ms`
/// @param retentionBytes how many bytes are kept; `retention.bytes`
/// @param fileDeleteDelayMs how long a deleted segment stays on disk; `file.delete.delay.ms`
/// @param deletes whether `cleanup.policy` contains "delete"
/// @param compacts whether `cleanup.policy` contains "compact"
/// @param timestampType whether records carry the producer's or the broker's time; `message.timestamp.type`
/// @param timestampBeforeMaxMs how far in the past a record's timestamp may be; `message.timestamp.before.max.ms`
/// @param timestampAfterMaxMs how far in the future a record's timestamp may be; `message.timestamp.after.max.ms`
/// @param compression the codec of stored batches; `compression.type` and its level
/// @param flushMode when an append counts as durable; `flush.mode`, which is specific to Highwater
/// @param compaction the compaction settings
/// @param tiering the tiered storage settings
public record LogConfig(
        int segmentBytes,
        long segmentMs,
        int segmentIndexBytes,
        int indexIntervalBytes,
        int maxMessageBytes,
        long retentionMs,
        long retentionBytes,
        long fileDeleteDelayMs,
        boolean deletes,
        boolean compacts,
        TimestampType timestampType,
        long timestampBeforeMaxMs,
        long timestampAfterMaxMs,
        TargetCompression compression,
        FlushMode flushMode,
        CompactionConfig compaction,
        TieringConfig tiering) {
    public static final long UNLIMITED = -1;

    private static final int MIN_INDEX_BYTES = 24;

    public LogConfig {
        require("segment.bytes", segmentBytes, 14);
        require("segment.ms", segmentMs, 1);
        require("segment.index.bytes", segmentIndexBytes, MIN_INDEX_BYTES);
        require("index.interval.bytes", indexIntervalBytes, 0);
        require("max.message.bytes", maxMessageBytes, 0);
        require("retention.ms", retentionMs, UNLIMITED);
        require("retention.bytes", retentionBytes, UNLIMITED);
        require("file.delete.delay.ms", fileDeleteDelayMs, 0);
        require("message.timestamp.before.max.ms", timestampBeforeMaxMs, 0);
        require("message.timestamp.after.max.ms", timestampAfterMaxMs, 0);
    }

    /// Defines when an append counts as durable and may be acknowledged.
    public enum FlushMode {
        /// An append is durable after an fsync.
        GROUP_COMMIT,
        /// An append is durable once it is in the page cache; replication protects against the loss of a
        /// machine.
        PAGE_CACHE
    }

    private static void require(String key, long value, long least) {
        if (value < least) {
            throw new IllegalArgumentException("%s must be at least %s but is %s".formatted(key, least, value));
        }
    }

    public static LogConfig defaults() {
        return of(Map.of());
    }

    /// Reads topic settings by their Kafka names, using defaults for missing ones and ignoring other names. Accepts
    /// all values that Kafka accepts: a negative size means unlimited, and a too small index size is raised to the
    /// minimum.
    ///
    /// @throws IllegalArgumentException if a value is invalid for its setting
    public static LogConfig of(Map<String, String> settings) {
        List<String> policy = Settings.CLEANUP_POLICY.in(settings);
        var tiering = TieringConfig.of(settings);
        return new LogConfig(
                (settings.containsKey(Settings.INTERNAL_SEGMENT_BYTES.name())
                                ? Settings.INTERNAL_SEGMENT_BYTES
                                : Settings.SEGMENT_BYTES)
                        .in(settings),
                Settings.SEGMENT_MS.in(settings),
                Math.max(MIN_INDEX_BYTES, Settings.SEGMENT_INDEX_BYTES.in(settings)),
                Settings.INDEX_INTERVAL_BYTES.in(settings),
                Settings.MAX_MESSAGE_BYTES.in(settings),
                Settings.RETENTION_MS.in(settings),
                Math.max(UNLIMITED, Settings.RETENTION_BYTES.in(settings)),
                Settings.FILE_DELETE_DELAY_MS.in(settings),
                policy.contains("delete"),
                // The cluster-wide default policy may have changed after the controller allowed tiering.
                policy.contains("compact") && !tiering.enabled(),
                Settings.MESSAGE_TIMESTAMP_TYPE.in(settings).equals("LogAppendTime")
                        ? TimestampType.LOG_APPEND_TIME
                        : TimestampType.CREATE_TIME,
                Settings.MESSAGE_TIMESTAMP_BEFORE_MAX_MS.in(settings),
                Settings.MESSAGE_TIMESTAMP_AFTER_MAX_MS.in(settings),
                compression(settings),
                flushMode(settings),
                new CompactionConfig(
                        Settings.DELETE_RETENTION_MS.in(settings),
                        Settings.MIN_CLEANABLE_DIRTY_RATIO.in(settings),
                        Settings.MIN_COMPACTION_LAG_MS.in(settings),
                        Settings.MAX_COMPACTION_LAG_MS.in(settings)),
                tiering);
    }

    /// Returns the age at which the next append rolls the active segment. Compaction skips the active segment, so
    /// for a compacted log this is at most the maximum compaction lag.
    public long rollMs() {
        return compacts ? Math.min(segmentMs, compaction.maxLagMs()) : segmentMs;
    }

    private static TargetCompression compression(Map<String, String> settings) {
        String type = Settings.COMPRESSION_TYPE.in(settings);
        int level = switch (type) {
            case "gzip" -> Settings.COMPRESSION_GZIP_LEVEL.in(settings);
            case "lz4" -> Settings.COMPRESSION_LZ4_LEVEL.in(settings);
            case "zstd" -> Settings.COMPRESSION_ZSTD_LEVEL.in(settings);
            default -> 0;
        };
        return TargetCompression.of(type, level)
                .orElseThrow(() -> new IllegalArgumentException(
                        "compression.type must be producer, uncompressed or a codec but is '%s'".formatted(type)));
    }

    /// An fsync before each acknowledgement meets every limit of `flush.messages` and `flush.ms`.
    private static FlushMode flushMode(Map<String, String> settings) {
        String value = Settings.FLUSH_MODE.in(settings);
        boolean isLimited =
                Math.min(Settings.FLUSH_MESSAGES.in(settings), Settings.FLUSH_MS.in(settings)) < Long.MAX_VALUE;
        return switch (value.toLowerCase(Locale.ROOT)) {
            case "group-commit" -> FlushMode.GROUP_COMMIT;
            case "page-cache" -> isLimited ? FlushMode.GROUP_COMMIT : FlushMode.PAGE_CACHE;
            default ->
                throw new IllegalArgumentException(
                        "flush.mode must be group-commit or page-cache but is '%s'".formatted(value));
        };
    }
}
