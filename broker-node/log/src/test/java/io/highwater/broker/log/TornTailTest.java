package io.highwater.broker.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.broker.log.Batches.Seen;
import io.highwater.broker.log.store.DiskEntry;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Truncates the log, or flips one bit, at every byte after the last flush. Recovery must always leave a prefix that
/// contains all flushed records and accepts further appends.
///
/// `-Dsim.seed=7` replays one seed, `-Dsim.seeds=500` runs many.
class TornTailTest {
    static IntStream seeds() {
        var only = Integer.getInteger("sim.seed");
        return only == null ? IntStream.range(0, Integer.getInteger("sim.seeds", 8)) : IntStream.of(only);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void whateverHappensToTheTailEverythingFlushedIsThere(int seed) {
        var history = new History(seed);
        for (var position = history.flushedBytes; position < history.tail.length; position++) {
            history.check(Arrays.copyOf(history.tail, position), "cut at %s".formatted(position));
            var bit = history.random.nextInt(Byte.SIZE);
            var flipped = history.tail.clone();
            flipped[position] ^= (byte) (1 << bit);
            history.check(flipped, "bit %s of byte %s".formatted(bit, position));
        }
    }

    /// A log that was flushed up to some batch of its last segment.
    private static final class History {
        private final SplittableRandom random;
        private final LogFixture written = new LogFixture();
        private final Map<Path, byte[]> files = new HashMap<>();
        private final List<Seen> appended;
        private final Path tailFile;
        private final byte[] tail;
        private final int flushedBytes;
        private final LogState state;

        History(int seed) {
            random = new SplittableRandom(seed);
            written.with("index.interval.bytes", random.nextInt(1, 200)).with("segment.bytes", 600);
            var log = written.open();
            while (log.segmentCount() < 2) {
                append(log);
            }
            for (var i = random.nextInt(2); i > 0; i--) {
                append(log);
            }
            LogFixture.flush(log);
            state = new LogState(0, log.recoveryPoint(), false);
            tailFile = lastLogFile();
            flushedBytes = written.disk.readAll(tailFile).length;
            log.reconfigure(LogConfig.defaults());
            for (var i = 0; i < 3; i++) {
                append(log);
            }
            appended = Batches.readAll(log);
            written.disk.killProcess();
            written.disk.list(LogFixture.DIRECTORY).forEach(entry -> {
                var file = LogFixture.DIRECTORY.resolve(entry.name());
                files.put(file, written.disk.readAll(file));
            });
            tail = Objects.requireNonNull(files.get(tailFile));
            assertThat(tail.length).isGreaterThan(flushedBytes);
        }

        private Path lastLogFile() {
            return written.disk.list(LogFixture.DIRECTORY).stream()
                    .map(DiskEntry::name)
                    .filter(name -> name.endsWith(".log"))
                    .max(Comparator.naturalOrder())
                    .map(LogFixture.DIRECTORY::resolve)
                    .orElseThrow();
        }

        private void append(PartitionLog log) {
            var values = new String[random.nextInt(1, 4)];
            for (var i = 0; i < values.length; i++) {
                values[i] = (log.nextOffset() + i) + "#" + "x".repeat(random.nextInt(30));
            }
            log.append(Batches.of(written.nowMs, values), 0, AppendOrigin.CLIENT, written.nowMs);
        }

        void check(byte[] damaged, String what) {
            var after = new LogFixture();
            after.settings.putAll(written.settings);
            after.disk.createDirectories(LogFixture.DIRECTORY);
            files.forEach(after.disk::write);
            after.disk.tamper(tailFile, damaged);

            var log = after.open(state);

            var left = Batches.readAll(log);
            assertThat(left.size()).as(what).isGreaterThanOrEqualTo((int) state.recoveryPoint());
            assertThat(left).as(what).isEqualTo(appended.subList(0, left.size()));
            assertThat(after.append(log, "next").baseOffset()).as(what).isEqualTo(left.size());
        }
    }
}
