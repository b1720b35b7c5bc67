package io.highwater.broker.settings;

import java.util.List;

/// Settings for groups of the consumer protocol (KIP-848), in which the broker assigns partitions.
interface ConsumerGroupSettings {
    Section CONSUMER_GROUPS = Section.of(Scope.GROUP, "Groups of the consumer protocol");

    Setting<Integer> CONSUMER_SESSION_TIMEOUT_MS = CONSUMER_GROUPS
            .integer("consumer.session.timeout.ms", 45_000)
            .atLeast(1)
            .broker("group.consumer.session.timeout.ms")
            .is("Silence after which a consumer is out.");
    Setting<Integer> CONSUMER_HEARTBEAT_INTERVAL_MS = CONSUMER_GROUPS
            .integer("consumer.heartbeat.interval.ms", 5000)
            .atLeast(1)
            .broker("group.consumer.heartbeat.interval.ms")
            .is("How often a consumer reports. One that waits for partitions reports more often.");
    Setting<Integer> CONSUMER_ASSIGNMENT_INTERVAL_MS = CONSUMER_GROUPS
            .integer("consumer.assignment.interval.ms", 1000)
            .atLeast(0)
            .dynamicBroker("group.consumer.assignment.interval.ms")
            .is("Shortest time between two assignments of a consumer group.");

    Section CONSUMER_PROTOCOL = Section.of(Scope.READ_ONLY, "The consumer protocol");

    Setting<List<String>> CONSUMER_ASSIGNORS = CONSUMER_PROTOCOL
            .list("group.consumer.assignors", "uniform,range")
            .is("Assignors that consumers may ask for, the default first: uniform, range.");
    Setting<String> CONSUMER_MIGRATION_POLICY = CONSUMER_PROTOCOL
            .text("group.consumer.migration.policy", "bidirectional")
            .is("Which way a group with members may change its protocol: bidirectional, upgrade, downgrade or"
                    + " disabled.");
    Setting<Integer> CONSUMER_MAX_SIZE = CONSUMER_PROTOCOL
            .integer("group.consumer.max.size", Integer.MAX_VALUE)
            .atLeast(1)
            .is("Members that one group may have.");
    Setting<Integer> CONSUMER_REGEX_REFRESH_MS = CONSUMER_PROTOCOL
            .integer("group.consumer.regex.refresh.interval.ms", 600_000)
            .atLeast(10_000)
            .is("How often a regular expression is resolved although topics and ACLs have not changed.");
    Setting<Integer> CONSUMER_MIN_SESSION_TIMEOUT_MS = CONSUMER_PROTOCOL
            .integer("group.consumer.min.session.timeout.ms", 45_000)
            .atLeast(1)
            .is("Shortest session timeout that a group may set.");
    Setting<Integer> CONSUMER_MAX_SESSION_TIMEOUT_MS = CONSUMER_PROTOCOL
            .integer("group.consumer.max.session.timeout.ms", 60_000)
            .atLeast(1)
            .is("Longest session timeout that a group may set.");
    Setting<Integer> CONSUMER_MIN_HEARTBEAT_INTERVAL_MS = CONSUMER_PROTOCOL
            .integer("group.consumer.min.heartbeat.interval.ms", 5000)
            .atLeast(1)
            .is("Shortest heartbeat interval that a group may set.");
    Setting<Integer> CONSUMER_MAX_HEARTBEAT_INTERVAL_MS = CONSUMER_PROTOCOL
            .integer("group.consumer.max.heartbeat.interval.ms", 15_000)
            .atLeast(1)
            .is("Longest heartbeat interval that a group may set.");
    Setting<Integer> CONSUMER_MIN_ASSIGNMENT_INTERVAL_MS = CONSUMER_PROTOCOL
            .integer("group.consumer.min.assignment.interval.ms", 0)
            .atLeast(0)
            .is("Shortest assignment interval that a group may set.");
    Setting<Integer> CONSUMER_MAX_ASSIGNMENT_INTERVAL_MS = CONSUMER_PROTOCOL
            .integer("group.consumer.max.assignment.interval.ms", 15_000)
            .atLeast(0)
            .is("Longest assignment interval that a group may set.");

    List<Setting<?>> CONSUMER_PROTOCOL_UNSUPPORTED = List.of(CONSUMER_PROTOCOL
            .bool("group.consumer.assignor.offload.enable", true)
            .dynamic()
            .withoutEffect("the coordinator runs on the shards")
            .is("Whether assignments are computed aside."));

    /// The consumer group settings whose range is defined by the broker's configuration.
    List<Bounded> CONSUMER_BOUNDS = List.of(
            new Bounded(CONSUMER_SESSION_TIMEOUT_MS, CONSUMER_MIN_SESSION_TIMEOUT_MS, CONSUMER_MAX_SESSION_TIMEOUT_MS),
            new Bounded(
                    CONSUMER_HEARTBEAT_INTERVAL_MS,
                    CONSUMER_MIN_HEARTBEAT_INTERVAL_MS,
                    CONSUMER_MAX_HEARTBEAT_INTERVAL_MS),
            new Bounded(
                    CONSUMER_ASSIGNMENT_INTERVAL_MS,
                    CONSUMER_MIN_ASSIGNMENT_INTERVAL_MS,
                    CONSUMER_MAX_ASSIGNMENT_INTERVAL_MS));
}
