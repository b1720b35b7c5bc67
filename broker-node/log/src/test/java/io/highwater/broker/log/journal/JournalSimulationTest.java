package io.highwater.broker.log.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.highwater.broker.log.store.Disk;
import io.highwater.broker.log.store.DiskFullException;
import io.highwater.broker.log.store.LogFile;
import io.highwater.broker.log.store.SimulatedCrash;
import io.highwater.broker.log.store.SimulatedDisk;
import io.netty.buffer.Unpooled;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Appends to, truncates, replaces and deletes segments that share a small journal, on a disk that fills up and loses
/// power at a random operation. Recovery must restore all committed data and no dropped data.
///
/// `-Dsim.seed=7` replays one seed, `-Dsim.seeds=5000` runs many.
class JournalSimulationTest {
    private static final Path DIRECTORY = Path.of("/data");
    private static final int CRASHES = 5;
    private static final long AMPLE_BYTES = 1L << 40;

    private int commits;

    @Test
    void afterACrashEachSegmentHoldsWhatWasCommittedAndNothingThatWasDropped() {
        var only = Integer.getInteger("sim.seed");
        var seeds = only == null ? IntStream.range(0, Integer.getInteger("sim.seeds", 150)) : IntStream.of(only);
        seeds.forEach(seed -> {
            try {
                new History(seed).run();
            } catch (AssertionError | RuntimeException e) {
                fail("seed %s; replay it with -Dsim.seed=%s".formatted(seed, seed), e);
            }
        });
        assertThat(commits).isPositive();
    }

    /// One segment and its expected state.
    private static final class Segment {
        final Path path;
        LogFile file;
        byte[] written = new byte[0];
        int promised;
        /// Whether the file may still hold data that is being dropped.
        boolean isDropping;

        int generation;
        boolean isFlushing;

        Segment(String folder) {
            path = DIRECTORY.resolve(folder).resolve("0.log");
        }

        void drop(int keptBytes) {
            isDropping = true;
            written = Arrays.copyOf(written, keptBytes);
            promised = Math.min(promised, keptBytes);
            generation++;
        }
    }

    private record Flush(Segment segment, Tail tail, int end, int generation) {}

    private final class History {
        private final SplittableRandom random;
        private final SimulatedDisk machine = new SimulatedDisk();
        private final List<Segment> segments =
                Stream.of("a-1", "a-10", "a-1-0").map(Segment::new).toList();
        private final List<Flush> flushes = new ArrayList<>();
        private final Queue<Runnable> checkpoints = new ArrayDeque<>();
        private Journal journal;
        private Disk disk;

        History(int seed) {
            random = new SplittableRandom(seed);
        }

        void run() {
            for (var crash = 0; crash <= CRASHES; crash++) {
                machine.crashAfter(random.nextInt(4) == 0 ? random.nextInt(1, 20) : random.nextInt(20, 400));
                try {
                    start();
                    while (true) {
                        step(segments.get(random.nextInt(segments.size())));
                    }
                } catch (SimulatedCrash _) {
                    machine.crash(random);
                }
            }
            start();
        }

        private void start() {
            flushes.clear();
            checkpoints.clear();
            machine.setFreeBytes(AMPLE_BYTES);
            machine.createDirectories(DIRECTORY);
            var bytes = 2L * Disk.BLOCK_BYTES * random.nextInt(1, 6);
            // Reusing the salt after each restart is the worst case.
            journal = Journal.open(machine, DIRECTORY, new JournalSettings(bytes, 7, Collection::forEach));
            disk = journal.disk();
            for (var segment : segments) {
                check(segment);
                open(segment);
            }
        }

        private void check(Segment segment) {
            var found = disk.exists(segment.path) ? disk.readAll(segment.path) : new byte[0];
            assertThat(found.length).as("%s", segment.path).isGreaterThanOrEqualTo(segment.promised);
            assertThat(Arrays.copyOf(found, segment.promised))
                    .isEqualTo(Arrays.copyOf(segment.written, segment.promised));
            if (!segment.isDropping) {
                assertThat(found.length).as("%s", segment.path).isLessThanOrEqualTo(segment.written.length);
            }
            segment.written = found;
            segment.promised = found.length;
            segment.isDropping = false;
            segment.isFlushing = false;
        }

        private void open(Segment segment) {
            disk.createDirectories(segment.path.getParent());
            segment.file = disk.open(segment.path);
            disk.forceDirectory(segment.path.getParent());
        }

        private void step(Segment segment) {
            switch (random.nextInt(60)) {
                case 0 -> cut(segment);
                case 1 -> replace(segment);
                case 2 -> deleteFolder(segment);
                case 3 -> machine.setFreeBytes(random.nextInt(4) == 0 ? random.nextInt(9_000) : AMPLE_BYTES);
                case 4, 5, 6, 7 -> {
                    if (!checkpoints.isEmpty()) {
                        checkpoints.remove().run();
                    }
                }
                case 8 -> force(segment);
                default -> {
                    append(segment);
                    prepareFlush(segment);
                    if (random.nextBoolean()) {
                        commit();
                    }
                }
            }
        }

        private void append(Segment segment) {
            var before = segment.written;
            var bytes = new byte[random.nextInt(10) == 0 ? random.nextInt(6_000) : random.nextInt(1, 200)];
            random.nextBytes(bytes);
            segment.written = Arrays.copyOf(before, before.length + bytes.length);
            System.arraycopy(bytes, 0, segment.written, before.length, bytes.length);
            try {
                segment.file.write(Unpooled.wrappedBuffer(bytes), before.length);
            } catch (DiskFullException _) {
                segment.file.truncate(before.length);
                segment.written = before;
            }
        }

        private void prepareFlush(Segment segment) {
            if (!segment.isFlushing) {
                Tail.of(segment.file)
                        .ifPresentOrElse(
                                tail -> {
                                    segment.isFlushing = true;
                                    flushes.add(new Flush(segment, tail, segment.written.length, segment.generation));
                                },
                                () -> force(segment));
            }
        }

        private void force(Segment segment) {
            segment.file.force();
            segment.promised = segment.written.length;
        }

        private void commit() {
            var isCommitted = !flushes.isEmpty()
                    && journal.commit(flushes.stream().map(Flush::tail).toList());
            for (var flush : flushes) {
                flush.segment().isFlushing = false;
                if (isCommitted && flush.generation() == flush.segment().generation) {
                    flush.segment().promised = Math.max(flush.segment().promised, flush.end());
                    commits++;
                }
            }
            flushes.clear();
            journal.takeCheckpoint().ifPresent(checkpoints::add);
        }

        private void cut(Segment segment) {
            segment.drop(random.nextInt(segment.written.length + 1));
            segment.file.truncate(segment.written.length);
            segment.isDropping = false;
        }

        /// Replaces the segment's file by renaming another, as compaction does.
        private void replace(Segment segment) {
            var cleaned = segment.path.resolveSibling("0.log.cleaned");
            disk.write(cleaned, new byte[0]);
            segment.drop(0);
            disk.move(cleaned, segment.path);
            open(segment);
            segment.isDropping = false;
        }

        private void deleteFolder(Segment segment) {
            segment.drop(0);
            disk.move(segment.path.getParent(), DIRECTORY.resolve(random.nextLong() + "-delete"));
            open(segment);
            segment.isDropping = false;
        }
    }
}
