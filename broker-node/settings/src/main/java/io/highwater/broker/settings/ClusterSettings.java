package io.highwater.broker.settings;

import java.util.List;

/// Settings for the node's identity, the metadata quorum, broker heartbeats and partition leadership.
interface ClusterSettings {
    Section NODE = Section.of(Scope.READ_ONLY, "Node and cluster");

    Setting<Integer> NODE_ID = NODE.integer("node.id", 1).atLeast(0).is("The id of this node in its cluster.");
    Setting<Integer> BROKER_ID =
            NODE.integer("broker.id", -1).is("The former name of node.id, for files that do not have that.");
    Setting<List<String>> CONFIG_PROVIDERS = NODE.list("config.providers", "")
            .dynamic()
            .is("Names of providers that replace ${name:…} in values. config.providers.NAME.class is Apache Kafka's"
                    + " EnvVarConfigProvider, FileConfigProvider or DirectoryConfigProvider, with its parameters.");
    Setting<List<String>> PROCESS_ROLES =
            NODE.list("process.roles", "broker,controller").is("What this node is: a broker, a controller or both.");
    Setting<String> CLUSTER_ID =
            NODE.text("highwater.cluster.id", null).is("The cluster id for empty folders; random when not set.");
    Setting<String> BROKER_RACK =
            NODE.text("broker.rack", null).is("Where the node stands; replicas are spread over racks.");
    Setting<Integer> BROKER_HEARTBEAT_INTERVAL_MS = NODE.integer("broker.heartbeat.interval.ms", 250)
            .atLeast(10)
            .is("Time between two signs of life of a broker.");
    Setting<Integer> BROKER_SESSION_TIMEOUT_MS = NODE.integer("broker.session.timeout.ms", 1500)
            .atLeast(50)
            .is("Silence after which a broker is fenced and other replicas lead. Half of it is enough when the broker"
                    + " was punctual until then.");
    Setting<Boolean> AUTO_LEADER_REBALANCE = NODE.bool("auto.leader.rebalance.enable", true)
            .is("Whether leaderships go back to the first replica of each partition.");
    Setting<Long> LEADER_IMBALANCE_CHECK_SECONDS = NODE.longInteger("leader.imbalance.check.interval.seconds", 300)
            .atLeast(1)
            .is("Time between two rounds in which leaderships go back. Unless it is set, a broker also gets them"
                    + " back two seconds after it is in sync again; the wait doubles each time that it fails"
                    + " within this time.");
    List<Setting<?>> NODE_UNSUPPORTED = List.of(
            NODE.longInteger("unclean.leader.election.interval.ms", 300_000)
                    .atLeast(1)
                    .withoutEffect("the controller elects as soon as the last replica in sync is gone")
                    .is("Time between two searches for partitions that need an unclean election."),
            NODE.integer("initial.broker.registration.timeout.ms", 60_000)
                    .withoutEffect("a broker waits for its cluster as long as it takes")
                    .is("How long a broker tries to register before it gives up."),
            NODE.longInteger("server.max.startup.time.ms", Long.MAX_VALUE)
                    .atLeast(0)
                    .withoutEffect("a start takes as long as recovery does")
                    .is("How long a start may take."),
            NODE.bool("controlled.shutdown.enable", true)
                    .withoutEffect("a node that stops always hands over first")
                    .is("Whether a node hands its leaderships over before it stops."),
            NODE.integer("request.timeout.ms", 30_000)
                    .withoutEffect("nodes wait for each other as long as a session lasts")
                    .is("How long a node waits for the answer of another one."),
            NODE.bool("unstable.api.versions.enable", false)
                    .withoutEffect("there are no unstable features")
                    .is("Whether versions of APIs in development are served."),
            NODE.bool("unstable.feature.versions.enable", false)
                    .withoutEffect("there are no unstable features")
                    .is("Whether feature levels in development may be set."),
            NODE.<String>define("create.topic.policy.class.name", Type.CLASS, null)
                    .unavailable("policies are not part of this version")
                    .is("A class that judges new topics."),
            NODE.<String>define("alter.config.policy.class.name", Type.CLASS, null)
                    .unavailable("policies are not part of this version")
                    .is("A class that judges changes of settings."));

    Section QUORUM = Section.of(Scope.READ_ONLY, "Quorum and metadata");

    Setting<List<String>> QUORUM_VOTERS = QUORUM.list("controller.quorum.voters", "")
            .is(
                    "The nodes that vote, as id@host:port. Without it and controller.quorum.bootstrap.servers, the node is a cluster of its own.");
    Setting<List<String>> QUORUM_BOOTSTRAP_SERVERS = QUORUM.list("controller.quorum.bootstrap.servers", "")
            .is("Where a node that does not vote, or not yet, finds the quorum.");
    Setting<Integer> QUORUM_ELECTION_TIMEOUT_MS = QUORUM.integer("controller.quorum.election.timeout.ms", 500)
            .atLeast(10)
            .is("Time for an election, and to wait for a first leader.");
    Setting<Integer> QUORUM_ELECTION_BACKOFF_MS = QUORUM.integer("controller.quorum.election.backoff.max.ms", 300)
            .atLeast(1)
            .is("Longest wait after a lost election.");
    Setting<Integer> QUORUM_FETCH_TIMEOUT_MS = QUORUM.integer("controller.quorum.fetch.timeout.ms", 1500)
            .atLeast(1)
            .is("How long a voter does without the leader, or the leader without a majority, before there is an"
                    + " election.");
    Setting<Integer> QUORUM_RETRY_BACKOFF_MS = QUORUM.integer("controller.quorum.retry.backoff.ms", 20)
            .atLeast(1)
            .is("The wait before the quorum repeats a request.");
    Setting<Long> METADATA_BYTES_BETWEEN_SNAPSHOTS = QUORUM.longInteger(
                    "metadata.log.max.record.bytes.between.snapshots", 20_971_520)
            .atLeast(1)
            .is("How much the metadata log grows before a snapshot takes its place.");
    Setting<String> METADATA_LOG_DIR = QUORUM.text("metadata.log.dir", null)
            .is("The folder of the metadata log; the first of log.dirs when not set.");
    List<Setting<?>> QUORUM_UNSUPPORTED = List.of(
            QUORUM.integer("controller.quorum.append.linger.ms", 25)
                    .atLeast(0)
                    .withoutEffect("records are written at once and flushed together")
                    .is("How long the leader gathers records before it writes them."),
            QUORUM.bool("controller.quorum.auto.join.enable", false)
                    .withoutEffect("voters are added by kafka-metadata-quorum")
                    .is("Whether a new controller becomes a voter by itself."),
            QUORUM.integer("controller.quorum.fetch.max.bytes", 1_048_576)
                    .atLeast(1)
                    .withoutEffect("the quorum works without it")
                    .is("Most bytes that a voter fetches at a time."),
            QUORUM.integer("controller.quorum.fetch.snapshot.max.bytes", 1_048_576)
                    .atLeast(1)
                    .withoutEffect("the quorum works without it")
                    .is("Most bytes of a snapshot that are fetched at a time."),
            QUORUM.integer("controller.quorum.request.timeout.ms", 2000)
                    .atLeast(0)
                    .withoutEffect("the quorum works without it")
                    .is("How long a voter waits for an answer."),
            QUORUM.integer("controller.socket.timeout.ms", 30_000)
                    .withoutEffect("the quorum works without it")
                    .is("How long a broker waits for the controller."),
            QUORUM.longInteger("controller.performance.always.log.threshold.ms", 2000)
                    .atLeast(0)
                    .withoutEffect("the controller writes no such log")
                    .is("Duration from which a slow event of the controller is logged."),
            QUORUM.longInteger("controller.performance.sample.period.ms", 60_000)
                    .atLeast(100)
                    .withoutEffect("the controller writes no such log")
                    .is("Time between two reports about the controller's slowest event."),
            QUORUM.longInteger("metadata.log.max.snapshot.interval.ms", 3_600_000)
                    .atLeast(0)
                    .withoutEffect("the size of the log decides")
                    .is("Age at which a snapshot is written."),
            QUORUM.integer("metadata.log.segment.bytes", 1_073_741_824)
                    .atLeast(8_388_608)
                    .withoutEffect("the metadata log manages itself")
                    .is("Size of a segment of the metadata log."),
            QUORUM.longInteger("metadata.log.segment.ms", 604_800_000)
                    .withoutEffect("the metadata log manages itself")
                    .is("Age of a segment of the metadata log."),
            QUORUM.integer("metadata.max.idle.interval.ms", 500)
                    .atLeast(0)
                    .withoutEffect("the metadata log manages itself")
                    .is("How often an idle leader writes an empty record."),
            QUORUM.longInteger("metadata.max.retention.bytes", 104_857_600)
                    .withoutEffect("the metadata log manages itself")
                    .is("Size of metadata that is kept behind the newest snapshot."),
            QUORUM.longInteger("metadata.max.retention.ms", 604_800_000)
                    .withoutEffect("the metadata log manages itself")
                    .is("Age of metadata that is kept behind the newest snapshot."),
            QUORUM.longInteger("internal.metadata.delete.delay.millis", 60_000)
                    .withoutEffect("the metadata log manages itself")
                    .is("How long a deleted file of the metadata log stays on disk."),
            QUORUM.<Integer>define("internal.metadata.log.segment.bytes", Type.INT, null)
                    .withoutEffect("the metadata log manages itself")
                    .is("Size of a segment of the metadata log, for tests of Apache Kafka."),
            QUORUM.integer("internal.metadata.max.batch.size.in.bytes", 8_388_608)
                    .withoutEffect("the metadata log manages itself")
                    .is("Largest batch of the metadata log."));
}
