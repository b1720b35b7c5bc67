package io.highwater.broker.server.config;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The settings of the first release under their original names, for programs written against it. They are defined
/// elsewhere, and new settings are not added here.
///
/// @deprecated use [io.highwater.broker.settings.Settings], which has all settings
@Deprecated(forRemoval = false)
public final class Settings {
    public static final Setting<Integer> NODE_ID = Setting.integer("node.id");
    public static final Setting<List<String>> PROCESS_ROLES = Setting.list("process.roles");
    public static final Setting<List<String>> QUORUM_VOTERS = Setting.list("controller.quorum.voters");
    public static final Setting<List<String>> QUORUM_BOOTSTRAP_SERVERS =
            Setting.list("controller.quorum.bootstrap.servers");
    public static final Setting<Integer> QUORUM_ELECTION_TIMEOUT_MS =
            Setting.integer("controller.quorum.election.timeout.ms");
    public static final Setting<Integer> QUORUM_ELECTION_BACKOFF_MS =
            Setting.integer("controller.quorum.election.backoff.max.ms");
    public static final Setting<Integer> QUORUM_FETCH_TIMEOUT_MS =
            Setting.integer("controller.quorum.fetch.timeout.ms");
    public static final Setting<Integer> QUORUM_RETRY_BACKOFF_MS =
            Setting.integer("controller.quorum.retry.backoff.ms");
    public static final Setting<Integer> METADATA_BYTES_BETWEEN_SNAPSHOTS =
            Setting.integer("metadata.log.max.record.bytes.between.snapshots");
    public static final Setting<Integer> BROKER_HEARTBEAT_INTERVAL_MS = Setting.integer("broker.heartbeat.interval.ms");
    public static final Setting<Integer> BROKER_SESSION_TIMEOUT_MS = Setting.integer("broker.session.timeout.ms");
    public static final Setting<Boolean> AUTO_LEADER_REBALANCE = Setting.bool("auto.leader.rebalance.enable");
    public static final Setting<Integer> LEADER_IMBALANCE_CHECK_SECONDS =
            Setting.integer("leader.imbalance.check.interval.seconds");
    public static final Setting<String> BROKER_RACK = Setting.text("broker.rack");
    public static final Setting<List<String>> LISTENERS = Setting.list("listeners");
    public static final Setting<List<String>> ADVERTISED_LISTENERS = Setting.list("advertised.listeners");
    public static final Setting<List<String>> SECURITY_PROTOCOL_MAP = Setting.list("listener.security.protocol.map");
    public static final Setting<List<String>> CONTROLLER_LISTENER_NAMES = Setting.list("controller.listener.names");
    public static final Setting<String> INTER_BROKER_LISTENER_NAME = Setting.text("inter.broker.listener.name");
    public static final Setting<Integer> LISTEN_BACKLOG = Setting.integer("socket.listen.backlog.size");
    public static final Setting<Integer> SEND_BUFFER_BYTES = Setting.integer("socket.send.buffer.bytes");
    public static final Setting<Integer> RECEIVE_BUFFER_BYTES = Setting.integer("socket.receive.buffer.bytes");
    public static final Setting<String> LOG_DIR = Setting.text("log.dir");
    public static final Setting<List<String>> LOG_DIRS = Setting.list("log.dirs");
    public static final Setting<String> METADATA_LOG_DIR = Setting.text("metadata.log.dir");
    public static final Setting<Integer> RECOVERY_THREADS = Setting.integer("num.recovery.threads.per.data.dir");
    public static final Setting<Integer> NUM_PARTITIONS = Setting.integer("num.partitions");
    public static final Setting<Integer> DEFAULT_REPLICATION_FACTOR = Setting.integer("default.replication.factor");
    public static final Setting<Boolean> AUTO_CREATE_TOPICS = Setting.bool("auto.create.topics.enable");
    public static final Setting<Boolean> DELETE_TOPICS = Setting.bool("delete.topic.enable");
    public static final Setting<Integer> LOG_SEGMENT_BYTES = Setting.integer("log.segment.bytes");
    public static final Setting<Long> LOG_ROLL_MS = Setting.longInteger("log.roll.ms", "-1");
    public static final Setting<Integer> LOG_ROLL_HOURS = Setting.integer("log.roll.hours");
    public static final Setting<Long> LOG_RETENTION_MS = Setting.longInteger("log.retention.ms", "-2");
    public static final Setting<Integer> LOG_RETENTION_MINUTES = Setting.integer("log.retention.minutes", "-2");
    public static final Setting<Integer> LOG_RETENTION_HOURS = Setting.integer("log.retention.hours");
    public static final Setting<Long> LOG_RETENTION_BYTES = Setting.longInteger("log.retention.bytes");
    public static final Setting<Long> LOG_RETENTION_CHECK_INTERVAL_MS =
            Setting.longInteger("log.retention.check.interval.ms");
    public static final Setting<List<String>> LOG_CLEANUP_POLICY = Setting.list("log.cleanup.policy");
    public static final Setting<Integer> LOG_INDEX_INTERVAL_BYTES = Setting.integer("log.index.interval.bytes");
    public static final Setting<Integer> LOG_INDEX_SIZE_MAX_BYTES = Setting.integer("log.index.size.max.bytes");
    public static final Setting<String> LOG_TIMESTAMP_TYPE = Setting.text("log.message.timestamp.type");
    public static final Setting<Long> LOG_TIMESTAMP_BEFORE_MAX_MS =
            Setting.longInteger("log.message.timestamp.before.max.ms");
    public static final Setting<Long> LOG_TIMESTAMP_AFTER_MAX_MS =
            Setting.longInteger("log.message.timestamp.after.max.ms");
    public static final Setting<Long> LOG_SEGMENT_DELETE_DELAY_MS = Setting.longInteger("log.segment.delete.delay.ms");
    public static final Setting<Long> LOG_DELETE_RETENTION_MS = Setting.longInteger("log.cleaner.delete.retention.ms");
    public static final Setting<Long> LOG_MIN_COMPACTION_LAG_MS =
            Setting.longInteger("log.cleaner.min.compaction.lag.ms");
    public static final Setting<Long> LOG_MAX_COMPACTION_LAG_MS =
            Setting.longInteger("log.cleaner.max.compaction.lag.ms");
    public static final Setting<Double> LOG_MIN_CLEANABLE_RATIO = Setting.decimal("log.cleaner.min.cleanable.ratio");
    public static final Setting<Integer> CLEANER_THREADS = Setting.integer("log.cleaner.threads");
    public static final Setting<Double> CLEANER_IO_MAX_BYTES = Setting.decimal("log.cleaner.io.max.bytes.per.second");
    public static final Setting<Long> CLEANER_DEDUPE_BUFFER_SIZE =
            Setting.longInteger("log.cleaner.dedupe.buffer.size");
    public static final Setting<Integer> CLEANER_IO_BUFFER_SIZE = Setting.integer("log.cleaner.io.buffer.size");
    public static final Setting<Long> CLEANER_BACKOFF_MS = Setting.longInteger("log.cleaner.backoff.ms");
    public static final Setting<Boolean> LOG_PREALLOCATE = Setting.bool("log.preallocate");
    public static final Setting<Long> LOG_FLUSH_INTERVAL_MESSAGES = Setting.longInteger("log.flush.interval.messages");
    public static final Setting<Long> LOG_FLUSH_INTERVAL_MS =
            Setting.longInteger("log.flush.interval.ms", Long.toString(Long.MAX_VALUE));
    public static final Setting<Integer> MESSAGE_MAX_BYTES = Setting.integer("message.max.bytes");
    public static final Setting<String> COMPRESSION_TYPE = Setting.text("compression.type");
    public static final Setting<Integer> COMPRESSION_GZIP_LEVEL = Setting.integer("compression.gzip.level");
    public static final Setting<Integer> COMPRESSION_LZ4_LEVEL = Setting.integer("compression.lz4.level");
    public static final Setting<Integer> COMPRESSION_ZSTD_LEVEL = Setting.integer("compression.zstd.level");
    public static final Setting<Integer> MIN_INSYNC_REPLICAS = Setting.integer("min.insync.replicas");
    public static final Setting<Boolean> UNCLEAN_LEADER_ELECTION = Setting.bool("unclean.leader.election.enable");
    public static final Setting<Long> REPLICA_LAG_TIME_MAX_MS = Setting.longInteger("replica.lag.time.max.ms");
    public static final Setting<Integer> REPLICA_FETCH_WAIT_MAX_MS = Setting.integer("replica.fetch.wait.max.ms");
    public static final Setting<Integer> REPLICA_FETCH_MAX_BYTES = Setting.integer("replica.fetch.max.bytes");
    public static final Setting<Integer> REPLICA_FETCH_RESPONSE_MAX_BYTES =
            Setting.integer("replica.fetch.response.max.bytes");
    public static final Setting<Integer> REPLICA_FETCH_BACKOFF_MS = Setting.integer("replica.fetch.backoff.ms");
    public static final Setting<String> REPLICA_SELECTOR_CLASS =
            Setting.text("replica.selector.class", "org.apache.kafka.common.replica.LeaderSelector");
    public static final Setting<Integer> OFFSETS_PARTITIONS = Setting.integer("offsets.topic.num.partitions");
    public static final Setting<Integer> OFFSETS_REPLICATION_FACTOR =
            Setting.integer("offsets.topic.replication.factor");
    public static final Setting<Integer> OFFSETS_SEGMENT_BYTES = Setting.integer("offsets.topic.segment.bytes");
    public static final Setting<Integer> OFFSETS_RETENTION_MINUTES = Setting.integer("offsets.retention.minutes");
    public static final Setting<Long> OFFSETS_RETENTION_CHECK_MS =
            Setting.longInteger("offsets.retention.check.interval.ms");
    public static final Setting<Integer> OFFSET_METADATA_MAX_BYTES = Setting.integer("offset.metadata.max.bytes");
    public static final Setting<Integer> GROUP_INITIAL_REBALANCE_DELAY_MS =
            Setting.integer("group.initial.rebalance.delay.ms");
    public static final Setting<Integer> GROUP_MIN_SESSION_TIMEOUT_MS = Setting.integer("group.min.session.timeout.ms");
    public static final Setting<Integer> GROUP_MAX_SESSION_TIMEOUT_MS = Setting.integer("group.max.session.timeout.ms");
    public static final Setting<Integer> GROUP_MAX_SIZE = Setting.integer("group.max.size");
    public static final Setting<Integer> PRODUCER_ID_EXPIRATION_MS = Setting.integer("producer.id.expiration.ms");
    public static final Setting<Integer> REQUEST_MAX_BYTES = Setting.integer("socket.request.max.bytes");
    public static final Setting<Integer> FETCH_MAX_BYTES = Setting.integer("fetch.max.bytes");
    public static final Setting<Integer> FETCH_SESSION_SLOTS =
            Setting.integer("max.incremental.fetch.session.cache.slots");
    public static final Setting<Integer> MAX_REQUEST_PARTITIONS = Setting.integer("max.request.partition.size.limit");
    public static final Setting<Integer> MAX_CONNECTIONS = Setting.integer("max.connections");
    public static final Setting<Integer> MAX_CONNECTIONS_PER_IP = Setting.integer("max.connections.per.ip");
    public static final Setting<Long> CONNECTIONS_MAX_IDLE_MS = Setting.longInteger("connections.max.idle.ms");
    public static final Setting<Integer> QUOTA_WINDOWS = Setting.integer("quota.window.num");
    public static final Setting<Integer> QUOTA_WINDOW_SECONDS = Setting.integer("quota.window.size.seconds");
    public static final Setting<Integer> CONTROLLER_QUOTA_WINDOWS = Setting.integer("controller.quota.window.num");
    public static final Setting<Integer> CONTROLLER_QUOTA_WINDOW_SECONDS =
            Setting.integer("controller.quota.window.size.seconds");
    public static final Setting<String> FLUSH_MODE = Setting.text("flush.mode");
    public static final Setting<String> CLUSTER_ID = Setting.text("highwater.cluster.id");
    public static final Setting<Integer> SHARDS = Setting.integer("highwater.shards");
    public static final Setting<Integer> BACKGROUND_THREADS = Setting.integer("highwater.background.threads");
    public static final Setting<Long> SCRUB_BYTES_PER_SECOND = Setting.longInteger("highwater.scrub.bytes.per.second");
    public static final Setting<Long> SCRUB_INTERVAL_MS = Setting.longInteger("highwater.scrub.interval.ms");
    public static final Setting<Integer> MAX_REQUESTS_IN_FLIGHT =
            Setting.integer("highwater.max.in.flight.requests.per.connection");
    public static final Setting<String> HTTP_HOST = Setting.text("highwater.http.host");
    public static final Setting<Integer> HTTP_PORT = Setting.integer("highwater.http.port");

    private static final Map<String, Setting<?>> BY_NAME = byName();

    private Settings() {}

    /// Returns all settings of the first release by name.
    public static Map<String, Setting<?>> all() {
        return BY_NAME;
    }

    private static Map<String, Setting<?>> byName() {
        var settings = new LinkedHashMap<String, Setting<?>>();
        for (Setting<?> setting : List.of(
                NODE_ID,
                PROCESS_ROLES,
                QUORUM_VOTERS,
                QUORUM_BOOTSTRAP_SERVERS,
                QUORUM_ELECTION_TIMEOUT_MS,
                QUORUM_ELECTION_BACKOFF_MS,
                QUORUM_FETCH_TIMEOUT_MS,
                QUORUM_RETRY_BACKOFF_MS,
                METADATA_BYTES_BETWEEN_SNAPSHOTS,
                BROKER_HEARTBEAT_INTERVAL_MS,
                BROKER_SESSION_TIMEOUT_MS,
                AUTO_LEADER_REBALANCE,
                LEADER_IMBALANCE_CHECK_SECONDS,
                BROKER_RACK,
                LISTENERS,
                ADVERTISED_LISTENERS,
                SECURITY_PROTOCOL_MAP,
                CONTROLLER_LISTENER_NAMES,
                INTER_BROKER_LISTENER_NAME,
                LISTEN_BACKLOG,
                SEND_BUFFER_BYTES,
                RECEIVE_BUFFER_BYTES,
                LOG_DIR,
                LOG_DIRS,
                METADATA_LOG_DIR,
                RECOVERY_THREADS,
                NUM_PARTITIONS,
                DEFAULT_REPLICATION_FACTOR,
                AUTO_CREATE_TOPICS,
                DELETE_TOPICS,
                LOG_SEGMENT_BYTES,
                LOG_ROLL_MS,
                LOG_ROLL_HOURS,
                LOG_RETENTION_MS,
                LOG_RETENTION_MINUTES,
                LOG_RETENTION_HOURS,
                LOG_RETENTION_BYTES,
                LOG_RETENTION_CHECK_INTERVAL_MS,
                LOG_CLEANUP_POLICY,
                LOG_INDEX_INTERVAL_BYTES,
                LOG_INDEX_SIZE_MAX_BYTES,
                LOG_TIMESTAMP_TYPE,
                LOG_TIMESTAMP_BEFORE_MAX_MS,
                LOG_TIMESTAMP_AFTER_MAX_MS,
                LOG_SEGMENT_DELETE_DELAY_MS,
                LOG_DELETE_RETENTION_MS,
                LOG_MIN_COMPACTION_LAG_MS,
                LOG_MAX_COMPACTION_LAG_MS,
                LOG_MIN_CLEANABLE_RATIO,
                CLEANER_THREADS,
                CLEANER_IO_MAX_BYTES,
                CLEANER_DEDUPE_BUFFER_SIZE,
                CLEANER_IO_BUFFER_SIZE,
                CLEANER_BACKOFF_MS,
                LOG_PREALLOCATE,
                LOG_FLUSH_INTERVAL_MESSAGES,
                LOG_FLUSH_INTERVAL_MS,
                MESSAGE_MAX_BYTES,
                COMPRESSION_TYPE,
                COMPRESSION_GZIP_LEVEL,
                COMPRESSION_LZ4_LEVEL,
                COMPRESSION_ZSTD_LEVEL,
                MIN_INSYNC_REPLICAS,
                UNCLEAN_LEADER_ELECTION,
                REPLICA_LAG_TIME_MAX_MS,
                REPLICA_FETCH_WAIT_MAX_MS,
                REPLICA_FETCH_MAX_BYTES,
                REPLICA_FETCH_RESPONSE_MAX_BYTES,
                REPLICA_FETCH_BACKOFF_MS,
                REPLICA_SELECTOR_CLASS,
                OFFSETS_PARTITIONS,
                OFFSETS_REPLICATION_FACTOR,
                OFFSETS_SEGMENT_BYTES,
                OFFSETS_RETENTION_MINUTES,
                OFFSETS_RETENTION_CHECK_MS,
                OFFSET_METADATA_MAX_BYTES,
                GROUP_INITIAL_REBALANCE_DELAY_MS,
                GROUP_MIN_SESSION_TIMEOUT_MS,
                GROUP_MAX_SESSION_TIMEOUT_MS,
                GROUP_MAX_SIZE,
                PRODUCER_ID_EXPIRATION_MS,
                REQUEST_MAX_BYTES,
                FETCH_MAX_BYTES,
                FETCH_SESSION_SLOTS,
                MAX_REQUEST_PARTITIONS,
                MAX_CONNECTIONS,
                MAX_CONNECTIONS_PER_IP,
                CONNECTIONS_MAX_IDLE_MS,
                QUOTA_WINDOWS,
                QUOTA_WINDOW_SECONDS,
                CONTROLLER_QUOTA_WINDOWS,
                CONTROLLER_QUOTA_WINDOW_SECONDS,
                FLUSH_MODE,
                CLUSTER_ID,
                SHARDS,
                BACKGROUND_THREADS,
                SCRUB_BYTES_PER_SECOND,
                SCRUB_INTERVAL_MS,
                MAX_REQUESTS_IN_FLIGHT,
                HTTP_HOST,
                HTTP_PORT)) {
            settings.put(setting.name(), setting);
        }
        return Collections.unmodifiableMap(settings);
    }
}
