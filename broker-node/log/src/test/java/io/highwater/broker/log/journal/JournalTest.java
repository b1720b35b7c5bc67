package io.highwater.broker.log.journal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.highwater.broker.log.directory.LogDirectory;
import io.highwater.broker.log.store.DirectoryFaultException;
import io.highwater.broker.log.store.Disk;
import io.highwater.broker.log.store.ForwardingDisk;
import io.highwater.broker.log.store.LogFile;
import io.highwater.broker.log.store.SimulatedDisk;
import io.highwater.broker.log.store.SystemDisk;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JournalTest {
    private static final Path DIRECTORY = Path.of("/data");
    private static final int MEBIBYTE = 1 << 20;
    private static final Path SEGMENT = DIRECTORY.resolve("orders-0/0.log");
    /// A journal in which each lap holds two frames.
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

    @ParameterizedTest
    @ValueSource(ints = {1, 24})
    void theSegmentsReachTheDiskInSmallSteps(int count, @TempDir Path directory) {
        var forces = new WeighedForces();
        try (var journal = Journal.open(forces, directory, new JournalSettings(8 * MEBIBYTE, 7, forces))) {
            var segments = IntStream.range(0, count)
                    .mapToObj(number -> segment(journal.disk(), directory.resolve("a-" + number + "/0.log")))
                    .toList();
            for (var commit = 0; commit < 80; commit++) {
                assertThat(journal.commit(List.of(append(segments.get(commit % count), "x".repeat(MEBIBYTE / 8)))))
                        .isTrue();
                journal.takeCheckpoint().ifPresent(Runnable::run);
            }
            segments.forEach(LogFile::close);
        }

        assertThat(forces.mostAtOnce).isBetween(1L * MEBIBYTE, 2L * MEBIBYTE);
    }

    @Test
    void aCheckpointWaitsForTheStepBeforeItAndErasesNothingIfThatFails() {
        var settings = new JournalSettings(2 * MEBIBYTE, 7, Collection::forEach);
        var journal = Journal.open(disk, DIRECTORY, settings);
        var file = segment(journal.disk(), SEGMENT);
        while (file.size() < MEBIBYTE) {
            journal.commit(List.of(append(file, "x".repeat(Tail.MAX_BYTES))));
        }
        var step = journal.takeCheckpoint().orElseThrow();
        journal.commit(List.of(append(file, "x")));
        assertThat(journal.takeCheckpoint()).isEmpty();

        disk.failForces(true);
        step.run();
        disk.failForces(false);
        journal.takeCheckpoint().orElseThrow().run();

        disk.tamper(SEGMENT, new byte[0]);
        Journal.open(disk, DIRECTORY, settings);
        assertThat(disk.size(SEGMENT)).isEqualTo(MEBIBYTE + 1);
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

    /// Creates an empty segment and forces it once.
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

    /// Tracks the most bytes written by one force, or by one group of parallel forces.
    private static final class WeighedForces extends ForwardingDisk implements JournalSettings.Parallel {
        private final Map<Path, Long> forcedBytes = new HashMap<>();
        private long total;
        private long mostAtOnce;

        WeighedForces() {
            super(new SystemDisk());
        }

        @Override
        public void force(Path file) {
            var bytes = size(file) - forcedBytes.getOrDefault(file, 0L);
            forcedBytes.put(file, size(file));
            total += bytes;
            mostAtOnce = Math.max(mostAtOnce, bytes);
        }

        @Override
        public <T> void forEach(Collection<T> all, Consumer<T> work) {
            var before = total;
            all.forEach(work);
            mostAtOnce = Math.max(mostAtOnce, total - before);
        }
    }
}
