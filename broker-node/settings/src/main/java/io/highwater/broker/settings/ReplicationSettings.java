package io.highwater.broker.settings;

import java.util.List;

/// Settings for new topics and for replication.
interface ReplicationSettings {
    Section TOPICS = Section.of(Scope.READ_ONLY, "New topics");

    Setting<Integer> NUM_PARTITIONS = TOPICS.integer("num.partitions", 1)
            .atLeast(1)
            .is("Partitions of a new topic when the request names no number.");
    Setting<Integer> DEFAULT_REPLICATION_FACTOR = TOPICS.integer("default.replication.factor", 1)
            .between(1, 32767)
            .is("Replicas of a new topic when the request names no number. If it is not set, a cluster uses as many as"
                    + " it has brokers, up to three.");
    Setting<Boolean> AUTO_CREATE_TOPICS =
            TOPICS.bool("auto.create.topics.enable", true).is("Whether a request for an unknown topic creates it.");
    Setting<Boolean> DELETE_TOPICS = TOPICS.bool("delete.topic.enable", true).is("Whether topics can be deleted.");

    Setting<Integer> MAX_REPLICAS_PER_BROKER = TOPICS.integer("highwater.max.replicas.per.broker", 0)
            .atLeast(0)
            .is("Replicas that a broker holds at most; a request for more is refused. 0 derives it from the heap and"
                    + " the open files that the controller's node may have.");

    Section REPLICAS = Section.of(Scope.READ_ONLY, "Replication");

    Setting<Long> REPLICA_LAG_TIME_MAX_MS = REPLICAS.longInteger("replica.lag.time.max.ms", 30_000)
            .atLeast(1)
            .is("How long a replica may lack records before it is out of sync.");
    Setting<Integer> REPLICA_FETCH_WAIT_MAX_MS = REPLICAS.integer("replica.fetch.wait.max.ms", 500)
            .atLeast(1)
            .is("How long a leader holds a fetch that finds nothing new.");
    Setting<Integer> REPLICA_FETCH_MAX_BYTES = REPLICAS.integer("replica.fetch.max.bytes", 1_048_576)
            .atLeast(0)
            .is("Most bytes of one partition that a replica fetches at a time.");
    Setting<Integer> REPLICA_FETCH_RESPONSE_MAX_BYTES = REPLICAS.integer("replica.fetch.response.max.bytes", 10_485_760)
            .atLeast(0)
            .is("Most bytes that a replica fetches at a time.");
    Setting<Integer> REPLICA_FETCH_BACKOFF_MS = REPLICAS.integer("replica.fetch.backoff.ms", 100)
            .atLeast(0)
            .is("How long a replica waits after a fetch that failed.");
    Setting<String> REPLICA_SELECTOR_CLASS = REPLICAS.text("replica.selector.class", null)
            .among(
                    "org.apache.kafka.common.replica.LeaderSelector",
                    "org.apache.kafka.common.replica.RackAwareReplicaSelector")
            .is("Whether consumers that name their rack read from a replica there; they read from the leader when not"
                    + " set.");
    List<Setting<?>> REPLICAS_UNSUPPORTED = List.of(
            REPLICAS.integer("num.replica.fetchers", 1)
                    .atLeast(1)
                    .dynamic()
                    .withoutEffect("each shard fetches what its partitions follow")
                    .is("Threads that copy from one leader."),
            REPLICAS.<Integer>define("num.replica.alter.log.dirs.threads", Type.INT, null)
                    .withoutEffect("highwater.background.threads counts them")
                    .is("Threads that move replicas between folders."),
            REPLICAS.integer("replica.fetch.min.bytes", 1)
                    .withoutEffect("replicas are answered as soon as there is a record")
                    .is("Least bytes that a leader answers a replica with."),
            REPLICAS.longInteger("replica.high.watermark.checkpoint.interval.ms", 5000)
                    .withoutEffect("checkpoints are written once a minute")
                    .is("How often high watermarks are written to the disk."),
            REPLICAS.integer("replica.socket.receive.buffer.bytes", 65_536)
                    .withoutEffect("the system chooses it")
                    .is("Size of the receive buffer of a replica's connection."),
            REPLICAS.integer("replica.socket.timeout.ms", 30_000)
                    .withoutEffect("nodes wait for each other as long as a session lasts")
                    .is("How long a replica waits for its leader."));

    Section THROTTLED = Section.of(Scope.TOPIC, "Throttled replicas");

    Setting<List<String>> LEADER_THROTTLED_REPLICAS = THROTTLED
            .list("leader.replication.throttled.replicas", "")
            .limit(Limit.Form.THROTTLED_REPLICAS)
            .is("Replicas whose outgoing replication is throttled, as partition:broker pairs, or * for all.");
    Setting<List<String>> FOLLOWER_THROTTLED_REPLICAS = THROTTLED
            .list("follower.replication.throttled.replicas", "")
            .limit(Limit.Form.THROTTLED_REPLICAS)
            .is("Replicas whose incoming replication is throttled, as partition:broker pairs, or * for all.");

    Section RATES = Section.of(Scope.READ_ONLY, "Rates of throttled replication");

    Setting<Long> LEADER_THROTTLED_RATE = RATES.longInteger("leader.replication.throttled.rate", -1)
            .betweenOr(0, Long.MAX_VALUE, -1)
            .onlyWhileRunning()
            .is("Bytes per second that throttled replicas may read from this leader; -1 is no limit.");
    Setting<Long> FOLLOWER_THROTTLED_RATE = RATES.longInteger("follower.replication.throttled.rate", -1)
            .betweenOr(0, Long.MAX_VALUE, -1)
            .onlyWhileRunning()
            .is("Bytes per second that throttled replicas may copy to this follower; -1 is no limit.");
    Setting<Long> DIRECTORY_MOVE_RATE = RATES.longInteger("replica.alter.log.dirs.io.max.bytes.per.second", -1)
            .betweenOr(0, Long.MAX_VALUE, -1)
            .onlyWhileRunning()
            .is("Bytes per second that replicas may copy on their way to another folder; -1 is no limit.");
    List<Setting<?>> RATES_UNSUPPORTED = List.of(
            RATES.integer("replication.quota.window.num", 11)
                    .atLeast(1)
                    .withoutEffect("the rate holds for every single second")
                    .is("Windows over which the throttled rate is averaged."),
            RATES.integer("replication.quota.window.size.seconds", 1)
                    .atLeast(1)
                    .withoutEffect("the rate holds for every single second")
                    .is("Length of such a window."),
            RATES.integer("alter.log.dirs.replication.quota.window.num", 11)
                    .atLeast(1)
                    .withoutEffect("the rate holds for every single second")
                    .is("Windows over which the rate of moves between folders is averaged."),
            RATES.integer("alter.log.dirs.replication.quota.window.size.seconds", 1)
                    .atLeast(1)
                    .withoutEffect("the rate holds for every single second")
                    .is("Length of such a window."));
}
