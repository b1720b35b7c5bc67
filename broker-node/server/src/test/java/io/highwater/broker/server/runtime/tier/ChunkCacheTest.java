package io.highwater.broker.server.runtime.tier;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.broker.log.segment.FileRecords;
import io.highwater.broker.log.store.SystemDisk;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests the chunk cache with segments of ten records per chunk and a manual clock.
class ChunkCacheTest {
    private static final int CHUNK_BYTES = 1_000;
    private static final int RECORDS = 10;
    private static final int ROOM = 20;

    private final ChunkCache cache = new ChunkCache(ROOM * CHUNK_BYTES, Runnable::run);
    private FileRecords file;
    private long nowMs;
    private int downloads;

    @BeforeEach
    void openFile(@TempDir Path directory) {
        file = FileRecords.owning(new SystemDisk().open(directory.resolve("chunk")), CHUNK_BYTES);
    }

    @AfterEach
    void closeFile() {
        cache.close();
        file.release();
    }

    private final class Reader {
        final String segment;
        long offset;

        Reader(Object segment) {
            this.segment = segment.toString();
        }

        /// Reads one record. Returns false if the cache has no space for its chunk.
        boolean read() {
            var place = new ChunkCache.Place(segment, offset);
            if (offset > 0) {
                var _ = cache.pass(new ChunkCache.Place(segment, offset - 1));
            }
            if (!cache.contains(place) && !download(place)) {
                return false;
            }
            cache.take(place, nowMs).orElseThrow().chunk().close();
            offset++;
            return true;
        }
    }

    private boolean download(ChunkCache.Place place) {
        if (!cache.reserve(place, CHUNK_BYTES, nowMs)) {
            return false;
        }
        long base = place.offset() / RECORDS * RECORDS;
        var blocks =
                new RemoteIndex(List.of(new RemoteIndex.Entry(base, base + RECORDS, 0, CHUNK_BYTES, 0, 0)), List.of());
        cache.release(CHUNK_BYTES);
        try (Chunk chunk = Chunk.of(blocks, file)) {
            cache.add(place.segment(), chunk, ReadAhead.FIRST, nowMs);
        }
        downloads++;
        return true;
    }

    private List<Reader> readers(int count) {
        return IntStream.range(0, count).mapToObj(Reader::new).toList();
    }

    @ParameterizedTest
    @CsvSource({"15, 10000", "30, 100", "100, 10", "100, 100"})
    void downloadsStayNearWhatIsRead(int count, int pauseMs) {
        List<Reader> readers = readers(count);
        var random = new Random(1);
        for (int read = 0; read < 20_000; nowMs += pauseMs) {
            while (!readers.get(random.nextInt(count)).read()) {
                nowMs++;
            }
            read++;
            assertThat(cache.sizeInBytes()).isLessThanOrEqualTo(ROOM * CHUNK_BYTES);
        }

        assertThat(downloads).isLessThan(3 * 20_000 / RECORDS);
        assertThat(readers).allMatch(reader -> reader.offset > RECORDS);
    }

    @Test
    void readersThatHaveGoneDoNotKeepNewOnesOut() {
        for (int round = 0; round < 3; round++) {
            nowMs += 3_001;
            for (int number = 0; number < ROOM; number++) {
                assertThat(new Reader(round + "/" + number).read()).isTrue();
            }
            assertThat(new Reader(round + "/late").read()).isFalse();
        }
    }

    @Test
    void displacedReadersComeBackOneAtATime() {
        List<Reader> readers = readers(2 * ROOM);
        for (Reader reader : readers) {
            nowMs += 1_000;
            assertThat(reader.read()).isTrue();
        }

        assertThat(readers.get(0).read()).isTrue();
        assertThat(readers.get(1).read()).isFalse();
        nowMs += 1_000;
        assertThat(readers.get(1).read()).isTrue();
    }

    @Test
    void aChunkInUseOutlastsFinishedOnes() {
        var reader = new Reader("slow");
        while (reader.offset <= RECORDS) {
            assertThat(reader.read()).isTrue();
        }

        cache.expire(600_000);
        assertThat(cache.sizeInBytes()).isEqualTo(CHUNK_BYTES);
        cache.expire(4_000_000);
        assertThat(cache.sizeInBytes()).isZero();
    }
}
