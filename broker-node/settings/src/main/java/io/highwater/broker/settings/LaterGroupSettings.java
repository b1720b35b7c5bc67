package io.highwater.broker.settings;

import java.util.List;

/// Share groups and streams groups. Their limits are those that a broker of Apache Kafka has by default.
interface LaterGroupSettings {
    Section SHARE_GROUPS =
            Section.withoutEffect(Scope.GROUP, "Share groups", "share groups are not part of this version");

    List<Setting<?>> SHARE_GROUPS_UNSUPPORTED = List.of(
            SHARE_GROUPS
                    .integer("share.session.timeout.ms", 45_000)
                    .between(45_000, 60_000)
                    .broker("group.share.session.timeout.ms")
                    .is("Silence after which a share consumer is out."),
            SHARE_GROUPS
                    .integer("share.heartbeat.interval.ms", 5000)
                    .between(5_000, 15_000)
                    .broker("group.share.heartbeat.interval.ms")
                    .is("How often a share consumer reports."),
            SHARE_GROUPS
                    .integer("share.assignment.interval.ms", 1000)
                    .between(0, 15_000)
                    .dynamicBroker("group.share.assignment.interval.ms")
                    .is("Shortest time between two assignments of a share group."),
            SHARE_GROUPS
                    .integer("share.record.lock.duration.ms", 30_000)
                    .between(15_000, 60_000)
                    .broker("group.share.record.lock.duration.ms")
                    .is("How long a share consumer may hold a record before it is delivered again."),
            SHARE_GROUPS
                    .integer("share.delivery.count.limit", 5)
                    .between(2, 10)
                    .broker("group.share.delivery.count.limit")
                    .is("How often a record is delivered before it is given up."),
            SHARE_GROUPS
                    .integer("share.partition.max.record.locks", 2000)
                    .between(100, 4_000)
                    .broker("group.share.partition.max.record.locks")
                    .is("How many records of a partition may be held at once."),
            SHARE_GROUPS
                    .bool("share.renew.acknowledge.enable", true)
                    .is("Whether a share consumer may prolong its hold on a record."),
            SHARE_GROUPS
                    .text("share.isolation.level", "read_uncommitted")
                    .among("read_committed", "read_uncommitted")
                    .is("Whether a share group sees records of transactions that are not committed."),
            SHARE_GROUPS
                    .text("share.auto.offset.reset", "latest")
                    .limit(Limit.Form.OFFSET_RESET)
                    .is("Where a share group starts without a position: latest, earliest, or by_duration:PT1H."),
            SHARE_GROUPS
                    .text("errors.deadletterqueue.topic.name", "")
                    .is("The topic for records that a share group gives up."),
            SHARE_GROUPS
                    .bool("errors.deadletterqueue.copy.record.enable", false)
                    .is("Whether such a record is copied to that topic, or only its origin is noted there."));

    Section SHARE_PROTOCOL =
            Section.withoutEffect(Scope.READ_ONLY, "The share protocol", "share groups are not part of this version");

    List<Setting<?>> SHARE_PROTOCOL_UNSUPPORTED = List.of(
            SHARE_PROTOCOL
                    .bool("group.share.assignor.offload.enable", true)
                    .dynamic()
                    .is("Whether assignments are computed aside."),
            SHARE_PROTOCOL.list("group.share.assignors", "simple").is("Assignors of the broker."),
            SHARE_PROTOCOL
                    .text(
                            "group.share.dlq.manager.class.name",
                            "org.apache.kafka.server.share.dlq.DefaultShareGroupDLQManager")
                    .is("The class that writes records to dead-letter topics."),
            SHARE_PROTOCOL
                    .integer("group.share.initialize.retry.interval.ms", 30_000)
                    .atLeast(1)
                    .is("How long the coordinator waits before it tries again to prepare a partition."),
            SHARE_PROTOCOL
                    .integer("group.share.max.assignment.interval.ms", 15_000)
                    .atLeast(0)
                    .is("Longest assignment interval that a group may set."),
            SHARE_PROTOCOL
                    .integer("group.share.max.delivery.count.limit", 10)
                    .between(5, 25)
                    .is("Highest delivery count that a group may set."),
            SHARE_PROTOCOL
                    .integer("group.share.max.heartbeat.interval.ms", 15_000)
                    .atLeast(1)
                    .is("Longest heartbeat interval that a group may set."),
            SHARE_PROTOCOL
                    .integer("group.share.max.partition.max.record.locks", 4000)
                    .between(2000, 10_000)
                    .is("Highest number of held records that a group may set."),
            SHARE_PROTOCOL
                    .integer("group.share.max.record.lock.duration.ms", 60_000)
                    .between(30_000, 3_600_000)
                    .is("Longest hold that a group may set."),
            SHARE_PROTOCOL
                    .integer("group.share.max.session.timeout.ms", 60_000)
                    .atLeast(1)
                    .is("Longest session timeout that a group may set."),
            SHARE_PROTOCOL
                    .integer("group.share.max.share.sessions", 2000)
                    .atLeast(1)
                    .is("Share sessions that a broker remembers."),
            SHARE_PROTOCOL.integer("group.share.max.size", 200).between(1, 1000).is("Members that one group may have."),
            SHARE_PROTOCOL
                    .integer("group.share.min.assignment.interval.ms", 0)
                    .atLeast(0)
                    .is("Shortest assignment interval that a group may set."),
            SHARE_PROTOCOL
                    .integer("group.share.min.delivery.count.limit", 2)
                    .between(2, 5)
                    .is("Lowest delivery count that a group may set."),
            SHARE_PROTOCOL
                    .integer("group.share.min.heartbeat.interval.ms", 5000)
                    .atLeast(1)
                    .is("Shortest heartbeat interval that a group may set."),
            SHARE_PROTOCOL
                    .integer("group.share.min.partition.max.record.locks", 100)
                    .between(100, 2000)
                    .is("Lowest number of held records that a group may set."),
            SHARE_PROTOCOL
                    .integer("group.share.min.record.lock.duration.ms", 15_000)
                    .between(1000, 30_000)
                    .is("Shortest hold that a group may set."),
            SHARE_PROTOCOL
                    .integer("group.share.min.session.timeout.ms", 45_000)
                    .atLeast(1)
                    .is("Shortest session timeout that a group may set."),
            SHARE_PROTOCOL
                    .text(
                            "group.share.persister.class.name",
                            "org.apache.kafka.server.share.persister.DefaultStatePersister")
                    .is("The class that stores the state of share groups."),
            SHARE_PROTOCOL
                    .integer("share.coordinator.append.linger.ms", -1)
                    .atLeast(-1)
                    .is("How long the share coordinator gathers records before it writes them."),
            SHARE_PROTOCOL
                    .integer("share.coordinator.cached.buffer.max.bytes", 1_048_588)
                    .atLeast(524_288)
                    .dynamic()
                    .is("Memory that a share coordinator keeps for its writes."),
            SHARE_PROTOCOL
                    .integer("share.coordinator.cold.partition.snapshot.interval.ms", 300_000)
                    .atLeast(1)
                    .is("How often the state of quiet partitions is written anew."),
            SHARE_PROTOCOL
                    .integer("share.coordinator.load.buffer.size", 5_242_880)
                    .atLeast(1)
                    .is("Bytes that are read at a time when states are loaded."),
            SHARE_PROTOCOL
                    .integer("share.coordinator.snapshot.update.records.per.snapshot", 500)
                    .between(0, 500)
                    .is("Changes of a state after which it is written as a whole."),
            SHARE_PROTOCOL
                    .integer("share.coordinator.state.topic.compression.codec", 0)
                    .is("Codec of the topic of states."),
            SHARE_PROTOCOL
                    .shortInteger("share.coordinator.state.topic.min.isr", 2)
                    .atLeast(1)
                    .is("Replicas of the topic of states that must be in sync."),
            SHARE_PROTOCOL
                    .integer("share.coordinator.state.topic.num.partitions", 50)
                    .atLeast(1)
                    .is("Partitions of the topic of states."),
            SHARE_PROTOCOL
                    .integer("share.coordinator.state.topic.prune.interval.ms", 300_000)
                    .atLeast(1)
                    .is("How often old states are deleted."),
            SHARE_PROTOCOL
                    .shortInteger("share.coordinator.state.topic.replication.factor", 3)
                    .atLeast(1)
                    .is("Replicas of the topic of states."),
            SHARE_PROTOCOL
                    .integer("share.coordinator.state.topic.segment.bytes", 104_857_600)
                    .atLeast(1)
                    .is("Segment size of the topic of states."),
            SHARE_PROTOCOL
                    .integer("share.coordinator.threads", 1)
                    .atLeast(1)
                    .is("Threads that run share coordinators."),
            SHARE_PROTOCOL
                    .integer("share.coordinator.write.timeout.ms", 5000)
                    .atLeast(1)
                    .is("How long a write of a state may wait for replicas."),
            SHARE_PROTOCOL
                    .bool("errors.deadletterqueue.auto.create.topics.enable", false)
                    .dynamic()
                    .is("Whether dead-letter topics are created when they are first needed."),
            SHARE_PROTOCOL
                    .text("errors.deadletterqueue.topic.name.prefix", "dlq.")
                    .dynamic()
                    .is("How the names of dead-letter topics must begin."));

    Section DEAD_LETTERS = Section.withoutEffect(
            Scope.TOPIC, "Dead-letter topics of share groups", "share groups are not part of this version");

    List<Setting<?>> DEAD_LETTERS_UNSUPPORTED = List.of(DEAD_LETTERS
            .bool("errors.deadletterqueue.group.enable", false)
            .is("Whether share groups may write the records that they give up to this topic."));

    Section STREAMS_GROUPS = Section.withoutEffect(
            Scope.GROUP, "Streams groups", "the streams group protocol is not part of this version");

    List<Setting<?>> STREAMS_GROUPS_UNSUPPORTED = List.of(
            STREAMS_GROUPS
                    .integer("streams.session.timeout.ms", 45_000)
                    .between(45_000, 60_000)
                    .broker("group.streams.session.timeout.ms")
                    .is("Silence after which a Streams client is out."),
            STREAMS_GROUPS
                    .integer("streams.heartbeat.interval.ms", 5000)
                    .between(5_000, 15_000)
                    .broker("group.streams.heartbeat.interval.ms")
                    .is("How often a Streams client reports."),
            STREAMS_GROUPS
                    .integer("streams.assignment.interval.ms", 1000)
                    .between(0, 15_000)
                    .dynamicBroker("group.streams.assignment.interval.ms")
                    .is("Shortest time between two assignments of a Streams group."),
            STREAMS_GROUPS
                    .integer("streams.initial.rebalance.delay.ms", 3000)
                    .atLeast(0)
                    .broker("group.streams.initial.rebalance.delay.ms")
                    .is("How long a new Streams group waits for more clients."),
            STREAMS_GROUPS
                    .integer("streams.num.standby.replicas", 0)
                    .between(0, 2)
                    .broker("group.streams.num.standby.replicas")
                    .is("How many clients keep a warm copy of each task's state."),
            STREAMS_GROUPS
                    .list("streams.rack.aware.assignment.tags", "")
                    .broker("group.streams.rack.aware.assignment.tags")
                    .is("Tags of clients over which warm copies are spread."),
            STREAMS_GROUPS.text("streams.assignor.name", null).is("The assignor of the group, one of the broker's."));

    Section STREAMS_PROTOCOL = Section.withoutEffect(
            Scope.READ_ONLY, "The streams protocol", "the streams group protocol is not part of this version");

    List<Setting<?>> STREAMS_PROTOCOL_UNSUPPORTED = List.of(
            STREAMS_PROTOCOL
                    .longInteger("group.streams.acceptable.recovery.lag", 10_000)
                    .atLeast(0)
                    .is("Records that a copy may lack and still take over a task."),
            STREAMS_PROTOCOL
                    .list("group.streams.assignors", "sticky")
                    .is("Assignors of the broker, the default first."),
            STREAMS_PROTOCOL
                    .bool("group.streams.assignor.offload.enable", true)
                    .dynamic()
                    .is("Whether assignments are computed aside."),
            STREAMS_PROTOCOL
                    .integer("group.streams.max.assignment.interval.ms", 15_000)
                    .atLeast(0)
                    .is("Longest assignment interval that a group may set."),
            STREAMS_PROTOCOL
                    .integer("group.streams.max.heartbeat.interval.ms", 15_000)
                    .atLeast(1)
                    .is("Longest heartbeat interval that a group may set."),
            STREAMS_PROTOCOL
                    .integer("group.streams.max.session.timeout.ms", 60_000)
                    .atLeast(1)
                    .is("Longest session timeout that a group may set."),
            STREAMS_PROTOCOL
                    .integer("group.streams.max.size", Integer.MAX_VALUE)
                    .atLeast(1)
                    .is("Members that one group may have."),
            STREAMS_PROTOCOL
                    .integer("group.streams.max.standby.replicas", 2)
                    .atLeast(0)
                    .is("Highest number of warm copies that a group may set."),
            STREAMS_PROTOCOL
                    .integer("group.streams.max.warmup.replicas", 20)
                    .atLeast(0)
                    .is("Highest number of copies in preparation that a group may set."),
            STREAMS_PROTOCOL
                    .integer("group.streams.min.assignment.interval.ms", 0)
                    .atLeast(0)
                    .is("Shortest assignment interval that a group may set."),
            STREAMS_PROTOCOL
                    .integer("group.streams.min.heartbeat.interval.ms", 5000)
                    .atLeast(1)
                    .is("Shortest heartbeat interval that a group may set."),
            STREAMS_PROTOCOL
                    .integer("group.streams.min.session.timeout.ms", 45_000)
                    .atLeast(1)
                    .is("Shortest session timeout that a group may set."),
            STREAMS_PROTOCOL
                    .integer("group.streams.min.task.offset.interval.ms", 15_000)
                    .atLeast(1)
                    .is("Shortest interval between reports of positions that a group may set."),
            STREAMS_PROTOCOL
                    .integer("group.streams.num.warmup.replicas", 2)
                    .atLeast(0)
                    .is("Copies in preparation at a time."),
            STREAMS_PROTOCOL
                    .integer("group.streams.task.offset.interval.ms", 60_000)
                    .atLeast(1)
                    .is("How often clients report the positions of their tasks."),
            STREAMS_PROTOCOL
                    .<String>define("group.streams.topology.description.plugin.class", Type.CLASS, null)
                    .is("A class that stores the topologies of groups."));
}
