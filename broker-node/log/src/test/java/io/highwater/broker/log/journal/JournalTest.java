package io.highwater.broker.log.journal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.highwater.broker.log.directory.LogDirectory;
import io.highwater.broker.log.store.DirectoryFaultException;
import io.highwater.broker.log.store.Disk;
import io.highwater.broker.log.store.LogFile;
import io.highwater.broker.log.store.SimulatedDisk;
import io.highwater.broker.log.store.SystemDisk;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JournalTest {
    private static final Path DIRECTORY = Path.of("/data");
    private static final Path SEGMENT = DIRECTORY.resolve("orders-0/0.log");
    /// Each lap has room for two frames.
    private static final JournalSettings SMALL = new JournalSettings(4 * Disk.BLOCK_BYTES, 7, Collection::forEach);

    private final SimulatedDisk disk = new SimulatedDisk();

    @Test
    void aStartRestoresWhatTheSegmentsOfARealDiskHaveLost(@TempDir Path directory) throws IOException {
        var real = new SystemDisk();
        try (var journal = Journal.open(real, directory, SMALL);
                var one = segment(journal.disk(), directory.resolve("a-0/0.log"));
                var other = segment(journal.disk(), directory.resolve("b-0/0.log"))) {
            assertThat(journal.commit(List.of(append(one, "one"), append(other, "other"))))
                    .isTrue();
            assertThat(journal.commit(List.of(append(one, " more")))).isTrue();
        }
        real.truncate(directory.resolve("a-0/0.log"), 0);
        real.truncate(directory.resolve("b-0/0.log"), 2);

        Journal.open(real, directory, JournalSettings.OFF).close();

        assertThat(directory.resolve("a-0/0.log")).hasContent("one more");
        assertThat(directory.resolve("b-0/0.log")).hasContent("other");
        try (var files = Files.list(directory)) {
            assertThat(files).allMatch(Files::isDirectory);
        }
    }

    @Test
    void whileBothFilesAreFullItTakesNothing() {
        var journal = Journal.open(disk, DIRECTORY, SMALL);
        var file = segment(journal.disk(), SEGMENT);
        for (var frame = 0; frame < 4; frame++) {
            assertThat(journal.commit(List.of(append(file, "x")))).isTrue();
        }
        assertThat(journal.commit(List.of(append(file, "x")))).isFalse();

        journal.takeCheckpoint().orElseThrow().run();

        assertThat(journal.commit(List.of(append(file, "x")))).isTrue();
    }

    @Test
    void aLongTailIsForcedInItsSegment() {
        var file = segment(Journal.open(disk, DIRECTORY, SMALL).disk(), SEGMENT);
        append(file, "x".repeat(Tail.MAX_BYTES));

        file.write(Unpooled.wrappedBuffer(new byte[1]), file.size());

        assertThat(Tail.of(file)).isEmpty();
    }

    @Test
    void aDiskWithLittleRoomGetsNoJournal(@TempDir Path directory) {
        var real = new SystemDisk();
        var large = new JournalSettings(real.usableBytes(directory) / 2, 7, Collection::forEach);
        try (var journal = Journal.open(real, directory, large);
                var file = segment(journal.disk(), directory.resolve("a-0/0.log"))) {
            assertThat(Tail.of(file)).isEmpty();
        }
    }

    @Test
    void afterAFailedForceOfASegmentItKeepsAllThatItHas() {
        var journal = Journal.open(disk, DIRECTORY, SMALL);
        var file = segment(journal.disk(), SEGMENT);
        journal.commit(List.of(append(file, "kept")));
        disk.failForces(true);
        assertThatThrownBy(file::force).isInstanceOf(DirectoryFaultException.class);
        disk.failForces(false);

        assertThatThrownBy(journal::drain).isInstanceOf(DirectoryFaultException.class);
        assertThatThrownBy(() -> journal.commit(List.of(append(file, "x"))))
                .isInstanceOf(DirectoryFaultException.class);

        disk.tamper(SEGMENT, new byte[0]);
        Journal.open(disk, DIRECTORY, SMALL);
        assertThat(disk.readAll(SEGMENT)).asString(UTF_8).isEqualTo("kept");
    }

    @Test
    void aSegmentThatAnOperatorHasRemovedStaysAway() {
        var journal = Journal.open(disk, DIRECTORY, SMALL);
        journal.commit(List.of(append(segment(journal.disk(), SEGMENT), "x")));
        disk.delete(SEGMENT);

        Journal.open(disk, DIRECTORY, SMALL);

        assertThat(disk.exists(SEGMENT)).isFalse();
    }

    @Test
    void afterACleanStopTheSegmentsAloneHoldEverything() {
        try (var directory = LogDirectory.open(disk, DIRECTORY, SMALL)) {
            var tail = append(segment(directory.disk(), SEGMENT), "all");
            tail.journal().commit(List.of(tail));
            directory.markCleanShutdown(1, List.of());
        }
        disk.crash(new SplittableRandom(0));

        assertThat(JournalFile.paths(DIRECTORY)).noneMatch(disk::exists);
        assertThat(disk.readAll(SEGMENT)).asString(UTF_8).isEqualTo("all");
    }

    @Test
    void whatAnotherBrokerHasWrittenAndClosedIsNotOverwritten() {
        try (var directory = LogDirectory.open(disk, DIRECTORY, SMALL)) {
            var tail = append(segment(directory.disk(), SEGMENT), "ours");
            tail.journal().commit(List.of(tail));
        }
        disk.tamper(SEGMENT, "theirs".getBytes(UTF_8));
        disk.write(DIRECTORY.resolve(".kafka_cleanshutdown"), new byte[0]);

        LogDirectory.open(disk, DIRECTORY, SMALL).close();

        assertThat(disk.readAll(SEGMENT)).asString(UTF_8).isEqualTo("theirs");
    }

    /// An empty segment that has had its first force.
    private static LogFile segment(Disk on, Path path) {
        on.createDirectories(path.getParent());
        var file = on.open(path);
        file.write(Unpooled.EMPTY_BUFFER, 0);
        file.force();
        on.forceDirectory(path.getParent());
        return file;
    }

    private static Tail append(LogFile file, String text) {
        file.write(Unpooled.copiedBuffer(text, UTF_8), file.size());
        return Tail.of(file).orElseThrow();
    }
}
