package io.highwater.broker.settings;

import java.util.List;

/// Settings for share groups (KIP-932), whose members consume a topic like a queue.
interface ShareGroupSettings {
    Section SHARE_GROUPS = Section.of(Scope.GROUP, "Share groups");

    Setting<Integer> SHARE_SESSION_TIMEOUT_MS = SHARE_GROUPS
            .integer("share.session.timeout.ms", 45_000)
            .atLeast(1)
            .broker("group.share.session.timeout.ms")
            .is("Silence after which a share consumer is out.");
    Setting<Integer> SHARE_HEARTBEAT_INTERVAL_MS = SHARE_GROUPS
            .integer("share.heartbeat.interval.ms", 5000)
            .atLeast(1)
            .broker("group.share.heartbeat.interval.ms")
            .is("How often a share consumer reports.");
    Setting<Integer> SHARE_ASSIGNMENT_INTERVAL_MS = SHARE_GROUPS
            .integer("share.assignment.interval.ms", 1000)
            .atLeast(0)
            .dynamicBroker("group.share.assignment.interval.ms")
            .is("Shortest time between two assignments of a share group.");
    Setting<Integer> SHARE_LOCK_MS = SHARE_GROUPS
            .integer("share.record.lock.duration.ms", 30_000)
            .between(1000, 3_600_000)
            .broker("group.share.record.lock.duration.ms")
            .is("How long a share consumer may hold a record before it is delivered again.");
    Setting<Integer> SHARE_DELIVERY_LIMIT = SHARE_GROUPS
            .integer("share.delivery.count.limit", 5)
            .between(2, 25)
            .broker("group.share.delivery.count.limit")
            .is("How often a record is delivered before it is given up.");
    Setting<Integer> SHARE_LOCKS = SHARE_GROUPS
            .integer("share.partition.max.record.locks", 2000)
            .between(100, 10_000)
            .broker("group.share.partition.max.record.locks")
            .is("How many records of a partition may be held at once.");
    Setting<Boolean> SHARE_RENEWAL = SHARE_GROUPS
            .bool("share.renew.acknowledge.enable", true)
            .is("Whether a share consumer may prolong its hold on a record.");
    Setting<String> SHARE_ISOLATION_LEVEL = SHARE_GROUPS
            .text("share.isolation.level", "read_uncommitted")
            .among("read_committed", "read_uncommitted")
            .is("Whether a share group sees records of transactions that are not committed.");
    Setting<String> SHARE_OFFSET_RESET = SHARE_GROUPS
            .text("share.auto.offset.reset", "latest")
            .limit(Limit.Form.OFFSET_RESET)
            .is("Where a share group starts without a position: latest, earliest, or by_duration:PT1H.");
    Setting<Integer> SHARE_BACKOFF_MS = SHARE_GROUPS
            .integer("highwater.share.release.backoff.ms", 0)
            .atLeast(0)
            .is("Pause before a released record is delivered again. It doubles with each delivery; 0 for none.");
    Setting<Integer> SHARE_BACKOFF_MAX_MS = SHARE_GROUPS
            .integer("highwater.share.release.backoff.max.ms", 60_000)
            .atLeast(0)
            .is("The pause of a released record does not grow beyond this.");
    Setting<String> DEAD_LETTER_TOPIC = SHARE_GROUPS
            .text("errors.deadletterqueue.topic.name", "")
            .limit(Limit.Form.NOT_INTERNAL)
            .is("The topic for records that a share group gives up.");
    Setting<Boolean> DEAD_LETTER_COPY = SHARE_GROUPS
            .bool("errors.deadletterqueue.copy.record.enable", false)
            .is("Whether such a record is copied to that topic, or only its origin is noted there.");

    Section SHARE_PROTOCOL = Section.of(Scope.READ_ONLY, "The share protocol");

    Setting<Integer> SHARE_MAX_SIZE =
            SHARE_PROTOCOL.integer("group.share.max.size", 200).between(1, 1000).is("Members that one group may have.");
    Setting<Integer> SHARE_MAX_SESSIONS = SHARE_PROTOCOL
            .integer("group.share.max.share.sessions", 2000)
            .atLeast(1)
            .is("Share sessions that a broker remembers.");
    Setting<Integer> SHARE_MIN_SESSION_TIMEOUT_MS = SHARE_PROTOCOL
            .integer("group.share.min.session.timeout.ms", 45_000)
            .atLeast(1)
            .is("Shortest session timeout that a group may set.");
    Setting<Integer> SHARE_MAX_SESSION_TIMEOUT_MS = SHARE_PROTOCOL
            .integer("group.share.max.session.timeout.ms", 60_000)
            .atLeast(1)
            .is("Longest session timeout that a group may set.");
    Setting<Integer> SHARE_MIN_HEARTBEAT_INTERVAL_MS = SHARE_PROTOCOL
            .integer("group.share.min.heartbeat.interval.ms", 5000)
            .atLeast(1)
            .is("Shortest heartbeat interval that a group may set.");
    Setting<Integer> SHARE_MAX_HEARTBEAT_INTERVAL_MS = SHARE_PROTOCOL
            .integer("group.share.max.heartbeat.interval.ms", 15_000)
            .atLeast(1)
            .is("Longest heartbeat interval that a group may set.");
    Setting<Integer> SHARE_MIN_ASSIGNMENT_INTERVAL_MS = SHARE_PROTOCOL
            .integer("group.share.min.assignment.interval.ms", 0)
            .atLeast(0)
            .is("Shortest assignment interval that a group may set.");
    Setting<Integer> SHARE_MAX_ASSIGNMENT_INTERVAL_MS = SHARE_PROTOCOL
            .integer("group.share.max.assignment.interval.ms", 15_000)
            .atLeast(0)
            .is("Longest assignment interval that a group may set.");
    Setting<Integer> SHARE_MIN_LOCK_MS = SHARE_PROTOCOL
            .integer("group.share.min.record.lock.duration.ms", 15_000)
            .between(1000, 30_000)
            .is("Shortest hold that a group may set.");
    Setting<Integer> SHARE_MAX_LOCK_MS = SHARE_PROTOCOL
            .integer("group.share.max.record.lock.duration.ms", 60_000)
            .between(30_000, 3_600_000)
            .is("Longest hold that a group may set.");
    Setting<Integer> SHARE_MIN_DELIVERY_LIMIT = SHARE_PROTOCOL
            .integer("group.share.min.delivery.count.limit", 2)
            .between(2, 5)
            .is("Lowest delivery count that a group may set.");
    Setting<Integer> SHARE_MAX_DELIVERY_LIMIT = SHARE_PROTOCOL
            .integer("group.share.max.delivery.count.limit", 10)
            .between(5, 25)
            .is("Highest delivery count that a group may set.");
    Setting<Integer> SHARE_MIN_LOCKS = SHARE_PROTOCOL
            .integer("group.share.min.partition.max.record.locks", 100)
            .between(100, 2000)
            .is("Lowest number of held records that a group may set.");
    Setting<Integer> SHARE_MAX_LOCKS = SHARE_PROTOCOL
            .integer("group.share.max.partition.max.record.locks", 4000)
            .between(2000, 10_000)
            .is("Highest number of held records that a group may set.");
    Setting<Integer> SHARE_STATE_PARTITIONS = SHARE_PROTOCOL
            .integer("share.coordinator.state.topic.num.partitions", 50)
            .atLeast(1)
            .is("Partitions of the topic of states.");
    Setting<Integer> SHARE_STATE_REPLICATION_FACTOR = SHARE_PROTOCOL
            .shortInteger("share.coordinator.state.topic.replication.factor", 1)
            .atLeast(1)
            .is("Replicas of the topic of states. In a cluster the default is that of the topic of offsets.");
    Setting<Integer> SHARE_STATE_MIN_ISR = SHARE_PROTOCOL
            .shortInteger("share.coordinator.state.topic.min.isr", 2)
            .atLeast(1)
            .is("Replicas of the topic of states that must be in sync.");
    Setting<Integer> SHARE_STATE_SEGMENT_BYTES = SHARE_PROTOCOL
            .integer("share.coordinator.state.topic.segment.bytes", 104_857_600)
            .atLeast(1)
            .is("Segment size of the topic of states.");
    Setting<Boolean> DEAD_LETTER_AUTO_CREATE = SHARE_PROTOCOL
            .bool("errors.deadletterqueue.auto.create.topics.enable", false)
            .dynamic()
            .is("Whether dead-letter topics are created when they are first needed.");
    Setting<String> DEAD_LETTER_PREFIX = SHARE_PROTOCOL
            .text("errors.deadletterqueue.topic.name.prefix", "dlq.")
            .dynamic()
            .is("How the names of dead-letter topics must begin.");

    Section DEAD_LETTERS = Section.of(Scope.TOPIC, "Dead-letter topics of share groups");

    Setting<Boolean> TAKES_DEAD_LETTERS = DEAD_LETTERS
            .bool("errors.deadletterqueue.group.enable", false)
            .is("Whether share groups may write the records that they give up to this topic.");

    Section SHARE_TUNING = Section.withoutEffect(
            Scope.READ_ONLY,
            "Tuning of share coordinators",
            "they run on the shards, load no classes and prune by size");

    List<Setting<?>> SHARE_TUNING_UNSUPPORTED = List.of(
            SHARE_TUNING
                    .bool("group.share.assignor.offload.enable", true)
                    .dynamic()
                    .is("Whether assignments are computed aside."),
            SHARE_TUNING.list("group.share.assignors", "simple").is("Assignors of the broker."),
            SHARE_TUNING
                    .text(
                            "group.share.dlq.manager.class.name",
                            "org.apache.kafka.server.share.dlq.DefaultShareGroupDLQManager")
                    .is("The class that writes records to dead-letter topics."),
            SHARE_TUNING
                    .integer("group.share.initialize.retry.interval.ms", 30_000)
                    .atLeast(1)
                    .is("How long the coordinator waits before it tries again to prepare a partition."),
            SHARE_TUNING
                    .text(
                            "group.share.persister.class.name",
                            "org.apache.kafka.server.share.persister.DefaultStatePersister")
                    .is("The class that stores the state of share groups."),
            SHARE_TUNING
                    .integer("share.coordinator.append.linger.ms", -1)
                    .atLeast(-1)
                    .is("How long the share coordinator gathers records before it writes them."),
            SHARE_TUNING
                    .integer("share.coordinator.cached.buffer.max.bytes", 1_048_588)
                    .atLeast(524_288)
                    .dynamic()
                    .is("Memory that a share coordinator keeps for its writes."),
            SHARE_TUNING
                    .integer("share.coordinator.cold.partition.snapshot.interval.ms", 300_000)
                    .atLeast(1)
                    .is("How often the state of quiet partitions is written anew."),
            SHARE_TUNING
                    .integer("share.coordinator.load.buffer.size", 5_242_880)
                    .atLeast(1)
                    .is("Bytes that are read at a time when states are loaded."),
            SHARE_TUNING
                    .integer("share.coordinator.snapshot.update.records.per.snapshot", 500)
                    .between(0, 500)
                    .is("Changes of a state after which it is written as a whole."),
            SHARE_TUNING
                    .integer("share.coordinator.state.topic.compression.codec", 0)
                    .is("Codec of the topic of states."),
            SHARE_TUNING
                    .integer("share.coordinator.state.topic.prune.interval.ms", 300_000)
                    .atLeast(1)
                    .is("How often old states are deleted."),
            SHARE_TUNING.integer("share.coordinator.threads", 1).atLeast(1).is("Threads that run share coordinators."),
            SHARE_TUNING
                    .integer("share.coordinator.write.timeout.ms", 5000)
                    .atLeast(1)
                    .is("How long a write of a state may wait for replicas."));

    /// The share group settings whose range is defined by the broker's configuration.
    List<Bounded> SHARE_BOUNDS = List.of(
            new Bounded(SHARE_SESSION_TIMEOUT_MS, SHARE_MIN_SESSION_TIMEOUT_MS, SHARE_MAX_SESSION_TIMEOUT_MS),
            new Bounded(SHARE_HEARTBEAT_INTERVAL_MS, SHARE_MIN_HEARTBEAT_INTERVAL_MS, SHARE_MAX_HEARTBEAT_INTERVAL_MS),
            new Bounded(
                    SHARE_ASSIGNMENT_INTERVAL_MS, SHARE_MIN_ASSIGNMENT_INTERVAL_MS, SHARE_MAX_ASSIGNMENT_INTERVAL_MS),
            new Bounded(SHARE_LOCK_MS, SHARE_MIN_LOCK_MS, SHARE_MAX_LOCK_MS),
            new Bounded(SHARE_DELIVERY_LIMIT, SHARE_MIN_DELIVERY_LIMIT, SHARE_MAX_DELIVERY_LIMIT),
            new Bounded(SHARE_LOCKS, SHARE_MIN_LOCKS, SHARE_MAX_LOCKS));
}
