package io.highwater.broker.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Verifies the simulation's checks by injecting known broker bugs, each of which it must detect. Bugs that rarely show
/// are left to the unit tests.
///
/// The mutations run one at a time, for the reason given in [ClusterSimulationTest].
@Timeout(value = 10, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("full")
class MutationTest {
    private static final int MOST_SEEDS = 60;
    private static final String LOG = "log/src/main/java/io/highwater/broker/log/";
    private static final String CORE = "core/src/main/java/io/highwater/broker/core/";
    private static final String SERVER = "server/src/main/java/io/highwater/broker/server/";
    private static final String RUNTIME = SERVER + "runtime/";

    /// Code that throws in a separate task, where no handler catches the error.
    private static final String ALARM = "shard.execute(() -> { throw new AssertionError(); });";

    static Stream<Mutation> mutations() {
        return Stream.of(
                new Mutation(
                        "NATS 2.12: acknowledged before it was on the disk",
                        LOG + "PartitionLog.java",
                        "== FlushMode.PAGE_CACHE ? nextOffset() : recoveryPoint();",
                        "== FlushMode.PAGE_CACHE ? nextOffset() : nextOffset();",
                        108),
                new Mutation(
                        "Apache Kafka's default: replicas that share a power supply acknowledge from memory",
                        "settings/src/main/java/io/highwater/broker/settings/LogSettings.java",
                        "\"flush.mode\", \"group-commit\"",
                        "\"flush.mode\", \"page-cache\"",
                        30),
                new Mutation(
                        "Redpanda 3039: a batch that comes again is called out of order",
                        LOG + "producer/ProducerState.java",
                        "return SequenceCheck.DUPLICATE;",
                        "return SequenceCheck.OUT_OF_ORDER;",
                        6),
                new Mutation(
                        "PostgreSQL and others: an fsync that does not happen",
                        LOG + "FlushTask.java",
                        "files.forEach(file -> file.file().force());",
                        "",
                        0),
                new Mutation(
                        "a write-ahead log that no start reads",
                        LOG + "journal/Replay.java",
                        "segment.write(entry.bytes(), entry.position());",
                        "",
                        42),
                new Mutation(
                        "Jepsen on Redpanda: duplicates, because two producers have the same id",
                        CORE + "controller/image/MetadataDelta.java",
                        "nextProducerId = block.nextProducerId();",
                        "{}",
                        4),
                new Mutation(
                        "KIP-101: a follower does not look for divergence",
                        CORE + "replication/PartitionFollower.java",
                        "log.nextOffset(), log.lastEpoch());",
                        "log.nextOffset(), -1);",
                        58),
                new Mutation(
                        "Jepsen on Redpanda: acknowledged by the leader alone",
                        CORE + "replication/PartitionLeader.java",
                        "slowest = Math.min(slowest, progress(replica).nextOffset());",
                        "",
                        4),
                new Mutation(
                        "KIP-320: another leader in the same epoch",
                        CORE + "controller/image/PartitionImage.java",
                        "sameLeader ? leaderEpoch : leaderEpoch + 1,",
                        "leaderEpoch,",
                        4),
                new Mutation(
                        "a coordinator answers before it has read what groups committed",
                        RUNTIME + "coordinator/CoordinatorLoader.java",
                        "partition.logStartOffset()",
                        "partition.nextOffset()",
                        2),
                new Mutation(
                        "Redpanda 3003: success is reported after another leader took over",
                        RUNTIME + "partition/Partition.java",
                        "end(before, AppendOutcome.failed(ErrorCode.NOT_LEADER_OR_FOLLOWER, "
                                + "\"another node leads the partition now\"));",
                        "end(before, AppendOutcome.written(0, -1, 0));",
                        26),
                new Mutation(
                        "KAFKA-14704: the high watermark comes from an answer that says where logs diverge",
                        RUNTIME + "partition/FollowerRole.java",
                        "case FollowerStep.Truncate truncation -> truncate(truncation);",
                        """
                        case FollowerStep.Truncate truncation -> {
                            long end = log.nextOffset();
                            ErrorCode error = truncate(truncation);
                            follower.appended(Long.MAX_VALUE, end);
                            yield error;
                        }\
                        """,
                        20),
                new Mutation(
                        "KIP-101: a new follower cuts its log off at its high watermark",
                        RUNTIME + "partition/Partition.java",
                        "change(new FollowerRole(this, epochs, leaderId, new PartitionFollower(leaderEpoch,"
                                + " highWatermark())));",
                        """
                        maintenance.deleteLater(log.truncateTo(highWatermark(), shard.nowMs()));
                        change(new FollowerRole(this, epochs, leaderId, new PartitionFollower(leaderEpoch, highWatermark())));\
                        """,
                        46),
                new Mutation(
                        "a coordinator gives up when a read fails once",
                        RUNTIME + "coordinator/CoordinatorLoader.java",
                        "partition.shard().schedule(backoffMs,",
                        "partition.shard().schedule(Integer.MAX_VALUE,",
                        62),
                new Mutation(
                        "KIP-848: a partition is given out before its owner has let go",
                        CORE + "group/membership/MembershipState.java",
                        "return !holders.containsKey(unit);",
                        "return true;",
                        152),
                new Mutation(
                        "a denial counts as a permission",
                        SERVER + "security/AclRights.java",
                        ".map(Acl::allows)",
                        ".map(_ -> true)",
                        0),
                new Mutation(
                        "Raft: committed when the leader alone has it",
                        CORE + "raft/LeaderState.java",
                        "return falling.get(voters.majority() - 1);",
                        "return falling.getFirst();",
                        6));
    }

    static Stream<Mutation> mutationsOfTransactions() {
        return Stream.of(
                new Mutation(
                        "a marker is written before the decision is committed",
                        RUNTIME + "transaction/RunningCoordinator.java",
                        "written.thenRun(",
                        "shard.run(",
                        247),
                new Mutation(
                        "KAFKA-19446: the epoch of a marker is not checked",
                        RUNTIME + "partition/TransactionGate.java",
                        "if (isLate(marker, known))",
                        "if (false)",
                        3),
                new Mutation(
                        "the last stable offset passes an open transaction",
                        LOG + "producer/OpenTransactions.java",
                        "Math.min(firstOpen(), forReaders.firstOffset(highWatermark))",
                        "forReaders.firstOffset(highWatermark)",
                        1),
                new Mutation(
                        "KAFKA-14402: a late batch opens a transaction that no coordinator knows",
                        RUNTIME + "partition/TransactionGate.java",
                        "write.verdict().complete(answer);",
                        "write.verdict().complete(ErrorCode.NONE);",
                        3),
                new Mutation(
                        "a new coordinator does not finish what the last one has decided",
                        RUNTIME + "transaction/RunningCoordinator.java",
                        "coordinator.onLoaded();",
                        "",
                        5),
                new Mutation(
                        "the offsets of an aborted transaction take effect",
                        CORE + "group/state/Offsets.java",
                        "if (commits)",
                        "if (true)",
                        3));
    }

    static Stream<Mutation> mutationsOfShareGroups() {
        return Stream.of(
                new Mutation(
                        "KIP-1191: a record is archived although its dead letter was not written",
                        RUNTIME + "share/SharePartitionLeader.java",
                        "givenUp.subList(0, count).forEach",
                        "givenUp.forEach",
                        288),
                new Mutation(
                        "only the start offset of a share partition is stored",
                        CORE + "share/InFlightWindow.java",
                        "return batches;",
                        "return List.of();",
                        8),
                new Mutation(
                        "a share group reads aborted records",
                        RUNTIME + "share/ShareLogReader.java",
                        "return batch.isTransactional()",
                        "return false",
                        1));
    }

    static Stream<Mutation> mutationsOfTiering() {
        return Stream.of(
                new Mutation(
                        "a follower drops segments that are not in the store",
                        CORE + "tier/TierFollower.java",
                        "new TierStep.DropLocal(retained)",
                        "new TierStep.DropLocal(log.retainedFrom(log.highWatermark(), nowMs))",
                        25),
                new Mutation(
                        "KAFKA-17801: a segment is uploaded before its transactions are decided",
                        RUNTIME + "tier/LogView.java",
                        "partition.reader().stableOffset()",
                        "partition.highWatermark()",
                        7),
                new Mutation(
                        "a deposed leader claims the manifest again",
                        CORE + "tier/TierLeader.java",
                        "known.leaderEpoch() > leaderEpoch",
                        "false",
                        791),
                new Mutation(
                        "KAFKA-15351: after a restart the log starts where its disk does",
                        LOG + "PartitionLog.java",
                        "recover(config.tiering().enabled())",
                        "recover(false)",
                        37));
    }

    static Stream<Mutation> mutationsOfRestores() {
        return Stream.of(
                new Mutation(
                        "offset and leader epoch identify a record, also after a restore",
                        RUNTIME + "tier/RemoteLogTask.java",
                        "own.isEmpty() || remote.has(segment, own.get())",
                        "true",
                        388),
                new Mutation(
                        "a topic that the metadata lacks counts as deleted",
                        RUNTIME + "tier/TopicFolders.java",
                        "known.addAll(deleted.all());",
                        "archive.unknownTopics(known).forEach(folder -> archive.purge(folder.split(\"/\")[1]));",
                        102),
                new Mutation(
                        "KIP-966: the last leader is elected, whatever it has lost",
                        CORE + "controller/partition/ReplicationControlManager.java",
                        "logs.best(image, topic.id(), partition)",
                        """
                        partition.lastKnownElr().forEach(last -> change.bestLog(last, true));
                        logs.best(image, topic.id(), partition).filter(_ -> partition.lastKnownElr().isEmpty())\
                        """,
                        258),
                new Mutation(
                        "the election does not wait for all logs",
                        CORE + "controller/partition/PartitionChange.java",
                        "areAllLogsKnown = isBestOfAll;",
                        "areAllLogsKnown = true;",
                        141));
    }

    /// Returns mutations that check that the seeds of two rare bugs still reach the faulty situations.
    static Stream<Mutation> mutationsOfAccidents() {
        Stream<Mutation> fullDisks = LongStream.of(102_526, 113_272, 702_646)
                .mapToObj(seed -> new Mutation(
                        "a probe: a full disk has no room for the producers of tiered segments that are to leave",
                        LOG + "LogTiering.java",
                        "if (disk.size(spare()) < content.length) {",
                        "if (content.length > 0) { throw new AssertionError(); } else if (disk.size(spare()) < 0) {",
                        seed));
        var replacedVoter = new Mutation(
                "a node whose log lacks the leader's address never learns it",
                RUNTIME + "quorum/Quorum.java",
                "discovery.ask(this::otherNodes, loop::offer);",
                "",
                305_107);
        return Stream.concat(fullDisks, Stream.of(replacedVoter));
    }

    /// Returns probes, not bugs: they throw to prove that the simulation reaches code invisible to clients.
    static Stream<Mutation> probes() {
        return Stream.of(
                new Mutation(
                        "a flush lingers",
                        RUNTIME + "partition/FlushGroup.java",
                        "alarm.ringBy(Math.min(latestMs, linger.untilMs()));",
                        ALARM,
                        2056),
                new Mutation(
                        "an answer to a follower lingers",
                        SERVER + "api/fetch/ReplicaSession.java",
                        "alarm.ringBy(dueMs);",
                        "alarm.ringBy(dueMs); if (lingers) " + ALARM,
                        6));
    }

    static LongStream seeds() {
        return Stream.of(
                        mutations(),
                        mutationsOfTransactions(),
                        mutationsOfShareGroups(),
                        mutationsOfTiering(),
                        mutationsOfRestores(),
                        mutationsOfAccidents(),
                        probes())
                .flatMap(all -> all)
                .mapToLong(Mutation::seed);
    }

    @ParameterizedTest
    @MethodSource({
        "mutations",
        "mutationsOfTransactions",
        "mutationsOfShareGroups",
        "mutationsOfTiering",
        "mutationsOfRestores",
        "mutationsOfAccidents"
    })
    void theSimulationFindsTheBug(Mutation mutation) {
        isFound(mutation);
    }

    @ParameterizedTest
    @MethodSource("probes")
    void theSimulationReachesTheCode(Mutation probe) {
        isFound(probe);
    }

    private static void isFound(Mutation mutation) {
        int seeds = mutation.seedsUntilFound(MOST_SEEDS);

        assertThat(seeds).as(mutation.lesson()).isPositive();
        if (seeds > 1) {
            System.out.printf(
                    "quicker with seed %s: %s%n", Explore.similar(mutation.seed(), seeds - 1), mutation.lesson());
        }
    }
}
