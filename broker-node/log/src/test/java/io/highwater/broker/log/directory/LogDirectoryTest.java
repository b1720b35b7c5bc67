package io.highwater.broker.log.directory;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.highwater.broker.log.LogConfig;
import io.highwater.broker.log.LogState;
import io.highwater.broker.log.PartitionLog;
import io.highwater.broker.log.recovery.ClosedLog;
import io.highwater.broker.log.recovery.RecoveryListener;
import io.highwater.broker.log.store.DirectoryInUseException;
import io.highwater.broker.log.store.SimulatedDisk;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.protocol.Uuid;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class LogDirectoryTest {
    /// Free bytes that suffice for the clean shutdown marker, but not for a log's state.
    private static final int ROOM_FOR_THE_MARKER = 90;

    private static final Path PATH = Path.of("/data");
    private static final TopicPartition PARTITION = new TopicPartition("orders-eu", 3);
    private static final Uuid TOPIC_ID = new Uuid(1, 2);

    private final SimulatedDisk disk = new SimulatedDisk();

    @Test
    void aNewDirectoryIsEmptyAndWasNotShutDownCleanly() {
        var directory = LogDirectory.open(disk, PATH);

        assertThat(directory.metaProperties()).isEmpty();
        assertThat(directory.content().partitions()).isEmpty();
        assertThat(directory.wasCleanlyShutDown()).isFalse();
    }

    @Test
    void onlyTheCleanedOffsetsOfAnEarlierReleaseAreForgotten() {
        try (var upgraded = LogDirectory.open(disk, PATH)) {
            upgraded.cleanedOffsets().put(PARTITION, 50);
            upgraded.begin();
            assertThat(upgraded.cleanedOffsets().offset(PARTITION)).isZero();
            upgraded.cleanedOffsets().put(PARTITION, 60);
        }

        try (var restarted = LogDirectory.open(disk, PATH)) {
            restarted.begin();
            assertThat(restarted.cleanedOffsets().offset(PARTITION)).isEqualTo(60);
        }
    }

    @Test
    void onlyOneBrokerMayUseIt() {
        var directory = LogDirectory.open(disk, PATH);
        assertThatThrownBy(() -> LogDirectory.open(disk, PATH)).isInstanceOf(DirectoryInUseException.class);

        directory.close();

        LogDirectory.open(disk, PATH).close();
    }

    @Test
    void metaPropertiesAreKafkas() {
        var directory = LogDirectory.open(disk, PATH);
        var properties = new MetaProperties("MkU3OEVBNTcwNTJENDM2Qk", 7, TOPIC_ID);

        directory.format(properties);

        assertThat(directory.metaProperties()).contains(properties);
        assertThat(new String(disk.readAll(PATH.resolve("meta.properties")), UTF_8))
                .contains("version=1\n", "cluster.id=MkU3OEVBNTcwNTJENDM2Qk\n", "node.id=7\n");
    }

    @Test
    void metaPropertiesOfAnotherVersionAreRefused() {
        var directory = LogDirectory.open(disk, PATH);
        disk.write(PATH.resolve("meta.properties"), "version=0\nbroker.id=1\n".getBytes(UTF_8));

        assertThatThrownBy(directory::metaProperties)
                .isInstanceOf(UnusableDirectoryException.class)
                .hasMessageContaining("version is 0, expected 1");
    }

    @Test
    void damagedMetaPropertiesAreRefusedWithAWayOut() {
        var directory = LogDirectory.open(disk, PATH);
        disk.write(PATH.resolve("meta.properties"), new byte[10]);

        assertThatThrownBy(directory::metaProperties)
                .isInstanceOf(UnusableDirectoryException.class)
                .hasMessageContaining("version is missing; write it anew")
                .hasMessageContaining("or delete it");
    }

    @Test
    void aPartitionIsFoundWithWhatTheCheckpointsSay() {
        var directory = LogDirectory.open(disk, PATH);
        var path = directory.create(PARTITION, TOPIC_ID);
        directory.recoveryPoints().write(Map.of(PARTITION, 50L));
        directory.logStartOffsets().write(Map.of(PARTITION, 10L));
        directory.highWatermarks().write(Map.of(PARTITION, 40L));
        directory.close();

        var found = LogDirectory.open(disk, PATH).content().partitions();

        assertThat(found)
                .containsExactly(new HostedPartition(PARTITION, path, TOPIC_ID, new LogState(10, 50, false), 40));
    }

    @Test
    void whoWasKilledIsVouchedForAsLongAsTheOperatingSystemRuns() {
        LogDirectory.open(disk, PATH).markRunning(7);
        disk.killProcess();

        var next = LogDirectory.open(disk, PATH);

        assertThat(next.wasCleanlyShutDown()).isFalse();
        assertThat(next.formerBrokerEpoch()).isEqualTo(7);
    }

    @Test
    void nobodyVouchesForWhatAPowerLossOrAFaultMayHaveTaken() {
        LogDirectory.open(disk, PATH).markRunning(7);
        disk.crash(new Random(1));
        var afterPowerLoss = LogDirectory.open(disk, PATH);
        assertThat(afterPowerLoss.formerBrokerEpoch()).isEqualTo(-1);

        afterPowerLoss.markRunning(8);
        afterPowerLoss.forgetRunning();
        disk.killProcess();

        assertThat(LogDirectory.open(disk, PATH).formerBrokerEpoch()).isEqualTo(-1);
    }

    @Test
    void aCleanShutdownIsToldOnce() {
        var directory = LogDirectory.open(disk, PATH);
        directory.markCleanShutdown(5, List.of());
        directory.close();

        var second = LogDirectory.open(disk, PATH);
        assertThat(second.wasCleanlyShutDown()).isTrue();
        assertThat(second.formerBrokerEpoch()).isEqualTo(5);
        second.begin();
        second.close();
        disk.crash(new SplittableRandom(1));

        assertThat(LogDirectory.open(disk, PATH).wasCleanlyShutDown()).isFalse();
    }

    @Test
    void aStartThatEndsBeforeItWritesLeavesEverythingAsItWas() {
        var directory = LogDirectory.open(disk, PATH);
        directory.markCleanShutdown(5, List.of());
        directory.close();

        LogDirectory.open(disk, PATH).close();

        var third = LogDirectory.open(disk, PATH);
        assertThat(third.wasCleanlyShutDown()).isTrue();
        assertThat(third.formerBrokerEpoch()).isEqualTo(5);
    }

    @Test
    void whatAClosedLogKnewIsKeptForOneStartUnlessItsFolderHasChanged() {
        var other = new TopicPartition("orders-eu", 4);
        var directory = LogDirectory.open(disk, PATH);
        var logs = new ArrayList<ClosedPartition>();
        for (var partition : List.of(PARTITION, other)) {
            logs.add(new ClosedPartition(partition, TOPIC_ID, closedLog(directory.create(partition, TOPIC_ID))));
        }
        directory.markCleanShutdown(5, logs);
        directory.close();
        disk.setTime(77);
        disk.write(PATH.resolve("orders-eu-4").resolve("00000000000000000009.snapshot"), new byte[1]);

        var second = LogDirectory.open(disk, PATH);
        assertThat(second.content().partitions())
                .extracting(
                        HostedPartition::partition,
                        found -> found.state().closed().isKnown())
                .containsExactlyInAnyOrder(tuple(PARTITION, true), tuple(other, false));
        second.begin();
        second.close();

        assertThat(LogDirectory.open(disk, PATH).content().partitions())
                .noneMatch(found -> found.state().closed().isKnown());
    }

    @Test
    void onAFullDiskACleanShutdownIsStillOne() {
        var directory = LogDirectory.open(disk, PATH);
        var log = new ClosedPartition(PARTITION, TOPIC_ID, closedLog(directory.create(PARTITION, TOPIC_ID)));
        disk.setFreeBytes(ROOM_FOR_THE_MARKER);

        directory.markCleanShutdown(5, List.of(log));
        directory.close();

        var second = LogDirectory.open(disk, PATH);
        assertThat(second.wasCleanlyShutDown()).isTrue();
        assertThat(second.content().partitions())
                .singleElement()
                .matches(found -> !found.state().closed().isKnown());
    }

    @Test
    void whatAStopLeftHalfDoneIsNotTakenForTheNextOne() {
        var first = LogDirectory.open(disk, PATH);
        var log = new ClosedPartition(PARTITION, TOPIC_ID, closedLog(first.create(PARTITION, TOPIC_ID)));
        first.markCleanShutdown(5, List.of(log));
        first.close();
        disk.delete(PATH.resolve(".kafka_cleanshutdown"));

        var second = LogDirectory.open(disk, PATH);
        disk.setFreeBytes(ROOM_FOR_THE_MARKER);
        second.markCleanShutdown(6, List.of(log));
        second.close();

        assertThat(LogDirectory.open(disk, PATH).content().partitions())
                .singleElement()
                .matches(found -> !found.state().closed().isKnown());
    }

    private ClosedLog closedLog(Path folder) {
        var log = PartitionLog.open(
                disk, folder, PARTITION, LogConfig.of(Map.of()), LogState.NEW, 0, RecoveryListener.NONE);
        log.close();
        return log.closed();
    }

    @Test
    void aDeletedPartitionIsGoneAtOnceAndMayBeCreatedAnew() {
        var directory = LogDirectory.open(disk, PATH);
        var path = directory.create(PARTITION, TOPIC_ID);

        var deletion = directory.delete(PARTITION, new SplittableRandom(1));

        assertThat(directory.content().partitions()).isEmpty();
        directory.create(PARTITION, new Uuid(3, 4));
        assertThat(disk.exists(path)).isTrue();
        assertThat(directory.content().partitions()).hasSize(1);
        assertThat(deletion).isNotNull();
    }

    @Test
    void aPartitionThatIsCreatedAnewInheritsNoCheckpoint() {
        var directory = LogDirectory.open(disk, PATH);
        var other = new TopicPartition("orders-eu", 4);
        directory.create(PARTITION, TOPIC_ID);
        var otherPath = directory.create(other, TOPIC_ID);
        directory.recoveryPoints().write(Map.of(PARTITION, 50L, other, 5L));
        directory.logStartOffsets().write(Map.of(PARTITION, 10L));
        directory.highWatermarks().write(Map.of(PARTITION, 40L, other, 4L));
        directory.delete(PARTITION, new SplittableRandom(1));
        var path = directory.create(PARTITION, new Uuid(3, 4));
        directory.close();

        var found = LogDirectory.open(disk, PATH).content().partitions();

        assertThat(found)
                .containsExactlyInAnyOrder(
                        new HostedPartition(PARTITION, path, new Uuid(3, 4), new LogState(0, 0, false), 0),
                        new HostedPartition(other, otherPath, TOPIC_ID, new LogState(0, 5, false), 4));
    }

    @Test
    void aLongTopicNameIsCutWhenThePartitionIsDeleted() {
        var directory = LogDirectory.open(disk, PATH);
        var partition = new TopicPartition("t".repeat(249), 0);
        directory.create(partition, TOPIC_ID);

        var deletion = directory.delete(partition, new SplittableRandom(1));

        assertThat(disk.list(PATH))
                .allSatisfy(entry -> assertThat(entry.name().length()).isLessThanOrEqualTo(255));
        deletion.run();
        assertThat(disk.list(PATH))
                .noneSatisfy(entry -> assertThat(entry.name()).endsWith("-delete"));
    }

    @Test
    void aCopyThatWasNotAdoptedIsFoundAgainWhateverItsTopicsName() {
        var longName = new TopicPartition("t".repeat(249), 12);
        var directory = LogDirectory.open(disk, PATH);
        var copy = directory.createCopy(longName, TOPIC_ID, new SplittableRandom(1));
        directory.close();

        var next = LogDirectory.open(disk, PATH);

        assertThat(next.content().partitions()).isEmpty();
        assertThat(next.content().copies()).containsExactly(new UnfinishedCopy(TOPIC_ID, 12, copy));
    }

    @Test
    void aDamagedCheckpointCostsRecoveryAndNothingElse() {
        var directory = LogDirectory.open(disk, PATH);
        directory.create(PARTITION, TOPIC_ID);
        for (var text : new String[] {"", "0\n5\n", "9\n", "0\n1\norders-eu 3\n", "0\n1\norders-eu x 5\n"}) {
            disk.write(PATH.resolve("recovery-point-offset-checkpoint"), text.getBytes(UTF_8));

            assertThat(directory.content().partitions().getFirst().state().recoveryPoint())
                    .isZero();
        }
    }

    @Test
    void namesThatAreNoPartitionsAreLeftAlone() {
        var directory = LogDirectory.open(disk, PATH);
        disk.createDirectories(PATH.resolve("lost+found"));
        disk.createDirectories(PATH.resolve("orders-"));
        disk.createDirectories(PATH.resolve("orders-x1"));

        assertThat(directory.content().partitions()).isEmpty();
    }
}
