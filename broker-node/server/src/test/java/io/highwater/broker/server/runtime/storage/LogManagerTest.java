package io.highwater.broker.server.runtime.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.highwater.broker.log.LogConfig;
import io.highwater.broker.log.journal.JournalSettings;
import io.highwater.broker.log.store.Disk;
import io.highwater.broker.log.store.DiskFullException;
import io.highwater.broker.log.store.ForwardingDisk;
import io.highwater.broker.log.store.SystemDisk;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.server.TroubledDisk;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests startup after one of three log directories has failed.
class LogManagerTest {
    private static final TopicPartition ID = new TopicPartition("orders", 0);

    @TempDir
    private Path folder;

    @Test
    void aPartitionThatWasCreatedAgainElsewhereReplacesTheOneInTheFailedDirectory() {
        try (LogManager storage = open(new SystemDisk())) {
            create(storage, 1);
            lose(storage);
            create(storage, 2);
        }

        try (LogManager storage = open(new SystemDisk())) {
            create(storage, 2);

            assertThat(storage.pathOf(ID)).contains(folder.resolve("two"));
            assertThat(folder.resolve("one").resolve(ID.toString())).doesNotExist();
        }
    }

    @Test
    void aPartitionIsNotCreatedWhereTheNextStartCouldNotTellWhichOneCounts() {
        try (LogManager storage = open(new SystemDisk())) {
            create(storage, 1);
            lose(storage);
            create(storage, 2);
            lose(storage);

            assertThatThrownBy(() -> create(storage, 3)).isInstanceOf(DirectoryOfflineException.class);
        }
    }

    @ParameterizedTest
    @CsvSource({"1, false, one, two", "2, false, two, one", "1, true, one, two", "2, true, two, one"})
    void ofTwoFoldersOfANameTheOneOfTheLivingTopicCounts(long living, boolean isIdTorn, String kept, String stray) {
        try (LogManager storage = open(new SystemDisk())) {
            storage.directories()
                    .online(folder.resolve("one"))
                    .orElseThrow()
                    .create(ID, isIdTorn ? Uuid.ZERO : new Uuid(7, 1));
            var marked = storage.directories().online(folder.resolve("two")).orElseThrow();
            marked.adopt(ID, marked.createCopy(ID, new Uuid(7, 2), new SecureRandom()));
        }

        try (LogManager storage = open(new SystemDisk())) {
            create(storage, living);

            assertThat(storage.pathOf(ID)).contains(folder.resolve(kept));
            assertThat(folder.resolve(stray).resolve(ID.toString())).doesNotExist();
        }
    }

    /// The existing topic has id 2, and 0 stands for a torn topic id.
    @ParameterizedTest
    @CsvSource({"1, 0, two, one", "0, 1, one, two", "2, 0, one, two", "0, 2, two, one"})
    void aFolderWithoutAnIdCountsUnlessAnotherNamesTheTopic(long inOne, long inTwo, String kept, String stray) {
        createFolders(inOne, inTwo);

        try (LogManager storage = open(new SystemDisk())) {
            create(storage, 2);

            assertThat(storage.pathOf(ID)).contains(folder.resolve(kept));
            assertThat(folder.resolve(kept)).isDirectoryNotContaining("glob:**-stray");
            assertThat(folder.resolve(stray)).isDirectoryContaining("glob:**-stray");
        }
    }

    @Test
    void twoFoldersWithoutAnIdAreBothSetAside() {
        createFolders(0, 0);

        try (LogManager storage = open(new SystemDisk())) {
            assertThat(storage.partitions()).isEmpty();
            assertThat(folder.resolve("one")).isDirectoryContaining("glob:**-stray");
            assertThat(folder.resolve("two")).isDirectoryContaining("glob:**-stray");
        }
    }

    private void createFolders(long idInOne, long idInTwo) {
        try (LogManager storage = open(new SystemDisk())) {
            Map.of("one", idInOne, "two", idInTwo)
                    .forEach((name, id) -> storage.directories()
                            .online(folder.resolve(name))
                            .orElseThrow()
                            .create(ID, id == 0 ? Uuid.ZERO : new Uuid(7, id)));
        }
    }

    @Test
    void aPositionThatFoundNoRoomDoesNotCountAsWritten() {
        var disk = new ForwardingDisk(new SystemDisk()) {
            @Override
            public void write(Path file, byte[] content) {
                if (file.endsWith("one/recovery-point-offset-checkpoint.tmp")) {
                    throw new DiskFullException("write", file, "no space left");
                }
                super.write(file, content);
            }
        };
        var other = new TopicPartition("other", 0);
        try (LogManager storage = open(disk)) {
            create(storage, 1);
            storage.openLog(other, new Uuid(7, 2), LogConfig.defaults(), 0, true)
                    .log()
                    .close();
            var refused = new LogManager.Position(ID, new Uuid(7, 1), 5, 0, 5);
            var taken = new LogManager.Position(other, new Uuid(7, 2), 5, 0, 5);

            assertThat(storage.checkpoint(List.of(refused, taken))).containsExactly(taken);
        }
    }

    @Test
    void aDirectoryThatFailsToCloseLeavesNoLock() {
        open(new ForwardingDisk(new SystemDisk()) {
                    @Override
                    public void delete(Path path) {
                        if (path.endsWith("one/.lock")) {
                            throw TroubledDisk.ioError(path);
                        }
                        super.delete(path);
                    }
                })
                .close();

        try (LogManager storage = open(new SystemDisk())) {
            assertThat(storage.directories().failed()).isEmpty();
        }
    }

    @Test
    void aDiskThatIgnoresCaseDoesNotGiveOneFolderToTwoTopics() {
        var twin = new TopicPartition("Orders", 0);
        var disk = new ForwardingDisk(new SystemDisk()) {
            @Override
            public boolean exists(Path path) {
                return super.exists(path.endsWith(twin.toString()) ? path.resolveSibling(ID.toString()) : path);
            }
        };
        try (LogManager storage = open(disk)) {
            create(storage, 1);
            storage.prefer(twin, storage.pathOf(ID).orElseThrow());

            assertThatThrownBy(() -> storage.openLog(twin, new Uuid(7, 2), LogConfig.defaults(), 0, true))
                    .hasMessageContaining("ignores case");
            assertThat(storage.pathOf(twin)).isEmpty();
        }
    }

    private LogManager open(Disk disk) {
        List<Path> directories = List.of(folder.resolve("one"), folder.resolve("two"), folder.resolve("three"));
        return LogManager.open(
                disk,
                JournalSettings.OFF,
                0,
                directories,
                folder.resolve("metadata"),
                1,
                "",
                () -> "cluster",
                new SecureRandom());
    }

    private static void create(LogManager storage, long topicId) {
        storage.openLog(ID, new Uuid(7, topicId), LogConfig.defaults(), 0, true)
                .log()
                .close();
    }

    /// Fails the partition's directory, then deletes the partition.
    private void lose(LogManager storage) {
        storage.fail(ID, TroubledDisk.ioError(folder));
        storage.delete(ID).run();
    }
}
