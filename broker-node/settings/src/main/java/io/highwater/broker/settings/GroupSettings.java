package io.highwater.broker.settings;

import java.util.List;

/// Settings for all group types, for classic groups, and for committed offsets.
interface GroupSettings {
    Section GROUPS = Section.of(Scope.READ_ONLY, "Consumer groups");

    Setting<Integer> GROUP_INITIAL_REBALANCE_DELAY_MS = GROUPS.integer("group.initial.rebalance.delay.ms", 0)
            .atLeast(0)
            .is("How long the first member of a group waits for others.");
    Setting<Integer> GROUP_MIN_SESSION_TIMEOUT_MS = GROUPS.integer("group.min.session.timeout.ms", 6000)
            .atLeast(1)
            .is("Shortest session timeout that members may ask for.");
    Setting<Integer> GROUP_MAX_SESSION_TIMEOUT_MS = GROUPS.integer("group.max.session.timeout.ms", 1_800_000)
            .atLeast(1)
            .is("Longest session timeout that members may ask for.");
    Setting<Integer> GROUP_MAX_SIZE =
            GROUPS.integer("group.max.size", 5_000).atLeast(1).is("Members that one group may have.");
    Setting<Long> GROUPS_MAX_BYTES = GROUPS.longInteger("highwater.group.state.max.bytes", 0)
            .atLeast(0)
            .is("Memory for the groups, members and committed offsets of a node. A user whose share of it is full"
                    + " gets no new ones. 0 is a third of the heap.");
    Setting<Integer> OFFSETS_PARTITIONS = GROUPS.integer("offsets.topic.num.partitions", 50)
            .atLeast(1)
            .is("Partitions of the topic that holds committed offsets.");
    Setting<Integer> OFFSETS_REPLICATION_FACTOR = GROUPS.shortInteger("offsets.topic.replication.factor", 1)
            .atLeast(1)
            .is("Replicas of the topic of committed offsets. In a cluster the default is 3, or the number of nodes if"
                    + " there are fewer.");
    Setting<Integer> OFFSETS_SEGMENT_BYTES = GROUPS.integer("offsets.topic.segment.bytes", 104_857_600)
            .atLeast(1)
            .is("Segment size of the topic of committed offsets.");
    Setting<Integer> OFFSETS_RETENTION_MINUTES = GROUPS.integer("offsets.retention.minutes", 10_080)
            .atLeast(1)
            .is("How long the offsets of a group without members are kept.");
    Setting<Long> OFFSETS_RETENTION_CHECK_MS = GROUPS.longInteger("offsets.retention.check.interval.ms", 600_000)
            .atLeast(1)
            .is("Time between two searches for expired offsets.");
    Setting<Integer> OFFSET_METADATA_MAX_BYTES = GROUPS.integer("offset.metadata.max.bytes", 4096)
            .atLeast(0)
            .is("Longest note that may come with a committed offset.");
    Setting<List<String>> GROUP_PROTOCOLS = GROUPS.list(
                    "group.coordinator.rebalance.protocols", "classic,consumer,streams")
            .among("consumer", "classic", "share", "streams")
            .is("Group protocols that are served. The classic one always is, share groups depend on the feature"
                    + " share.version alone, and streams is not part of this version.");

    List<Setting<?>> GROUPS_UNSUPPORTED = List.of(
            GROUPS.integer("offsets.load.buffer.size", 5_242_880)
                    .atLeast(1)
                    .withoutEffect("loading reads as much as it needs")
                    .is("Bytes that are read at a time when offsets are loaded."),
            GROUPS.integer("offsets.commit.timeout.ms", 5000)
                    .atLeast(1)
                    .withoutEffect("commits wait as long as writes do")
                    .is("How long a commit may wait for replicas."),
            GROUPS.integer("offsets.topic.compression.codec", 0)
                    .withoutEffect("committed offsets are stored uncompressed")
                    .is("Codec of the topic of committed offsets."),
            GROUPS.integer("group.coordinator.append.linger.ms", -1)
                    .atLeast(-1)
                    .withoutEffect("the coordinator runs on the shards")
                    .is("How long a coordinator gathers records before it writes them."),
            GROUPS.integer("group.coordinator.background.threads", 2)
                    .atLeast(1)
                    .withoutEffect("the coordinator runs on the shards")
                    .is("Threads for long work of coordinators."),
            GROUPS.integer("group.coordinator.cached.buffer.max.bytes", 1_048_588)
                    .atLeast(524_288)
                    .dynamic()
                    .withoutEffect("the coordinator runs on the shards")
                    .is("Memory that a group coordinator keeps for its writes."),
            GROUPS.integer("group.coordinator.threads", 4)
                    .atLeast(1)
                    .withoutEffect("the coordinator runs on the shards")
                    .is("Threads that run coordinators."));
}
