package io.highwater.broker.settings;

import java.util.List;

/// Settings for streams groups, which have no effect. Their limits are the defaults of an Apache Kafka broker.
interface LaterGroupSettings {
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
