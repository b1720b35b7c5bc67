package io.highwater.broker.log.journal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.broker.log.Batches;
import io.highwater.broker.log.directory.LogDirectory;
import io.highwater.broker.log.store.Disk;
import io.highwater.broker.log.store.ForwardingDisk;
import io.highwater.broker.log.store.LogFile;
import io.highwater.broker.log.store.SimulatedDisk;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests recovery from a damaged journal after a power failure has discarded all unforced segment data.
class DamagedJournalTest {
    private static final Path DIRECTORY = Path.of("/data");
    private static final Path FILE = DIRECTORY.resolve(".highwater_journal.0");
    private static final Path ORDERS = DIRECTORY.resolve("orders-0/0.log");
    private static final Path PAYMENTS = DIRECTORY.resolve("payments-0/0.log");
    private static final JournalSettings SETTINGS = new JournalSettings(16 * Disk.BLOCK_BYTES, 7, Collection::forEach);

    /// Size of a frame: header, entry, name and one byte of data.
    private static final int FRAME_BYTES = 24 + 14 + 14 + 1;

    private SimulatedDisk files;
    private Disk disk;
    private final List<String> findings = new ArrayList<>();

    @Test
    @Tag("full")
    void everyFlippedBitIsRepairedAndReported() {
        for (var frame : List.of(0, 1, 3)) {
            for (var bit = 0; bit < FRAME_BYTES * 8; bit++) {
                var journal = crashed();
                journal[frame * Disk.BLOCK_BYTES + bit / 8] ^= (byte) (1 << (bit % 8));

                assertThat(restore(journal).hasLosses()).isFalse();
                assertThat(text(ORDERS) + text(PAYMENTS))
                        .as("bit %s of frame %s", bit, frame)
                        .isEqualTo("abcP");
                assertThat(findings).singleElement().asString().contains("repaired");
            }
        }
    }

    @Test
    void aDestroyedFrameCostsOnlyItsOwnSegmentAndTheJournalIsKept() {
        var journal = crashed();
        Arrays.fill(journal, Disk.BLOCK_BYTES, 2 * Disk.BLOCK_BYTES, (byte) 0x55);

        assertThat(restore(journal).hasLosses()).isTrue();
        assertThat(text(ORDERS) + text(PAYMENTS)).isEqualTo("aP");
        assertThat(findings)
                .singleElement()
                .asString()
                .contains("acknowledged records are missing in [orders-0/0.log]");
        assertThat(disk.readAll(DIRECTORY.resolve(".highwater_journal.0.damaged")))
                .isEqualTo(journal);
    }

    @Test
    void aDestroyedFirstFrameIsReported() {
        var journal = crashed();
        Arrays.fill(journal, 0, 512, (byte) 0x55);

        assertThat(restore(journal).hasLosses()).isTrue();
        assertThat(findings).hasSize(1);
    }

    @Test
    void aTornEndIsNoDamage() {
        var journal = crashed();
        Arrays.fill(journal, 3 * Disk.BLOCK_BYTES + 30, 4 * Disk.BLOCK_BYTES, (byte) 0);

        assertThat(restore(journal).hasLosses()).isFalse();
        assertThat(text(ORDERS) + text(PAYMENTS)).isEqualTo("abP");
        assertThat(findings).isEmpty();
    }

    @Test
    void aJournalIsNotRestoredOnceApacheKafkaHasUsedTheDirectory() {
        crashed();
        files.write(DIRECTORY.resolve("replication-offset-checkpoint"), "0\n1\norders 0 0\n".getBytes(UTF_8));

        LogDirectory.open(disk, DIRECTORY, SETTINGS).close();

        assertThat(text(ORDERS)).isEmpty();
        assertThat(findings).singleElement().asString().contains("another program");
    }

    @Test
    void aWholeBatchThatAnotherProgramHasWrittenStays() {
        crashed();
        var journal = Journal.open(disk, DIRECTORY, SETTINGS);
        var segment = segment(journal.disk(), DIRECTORY.resolve("other-0/0.log"));
        commit(segment, Batches.of(1, "ours"));
        var theirs = ByteBufUtil.getBytes(Batches.of(1, "theirs"));
        files.tamper(segment.path(), theirs);

        Journal.open(disk, DIRECTORY, SETTINGS);

        assertThat(disk.readAll(segment.path())).isEqualTo(theirs);
        assertThat(findings).singleElement().asString().contains("hold other records");
    }

    /// Simulates a crash and returns the content of the journal file, which has four frames.
    private byte[] crashed() {
        files = new SimulatedDisk();
        disk = new ForwardingDisk(files) {
            @Override
            public void reportDamage(Path file, String finding) {
                findings.add(finding);
            }
        };
        findings.clear();
        try (var directory = LogDirectory.open(disk, DIRECTORY, SETTINGS)) {
            directory.begin();
            var orders = segment(directory.disk(), ORDERS);
            var payments = segment(directory.disk(), PAYMENTS);
            for (var letter : List.of("a", "b", "P", "c")) {
                commit(letter.equals("P") ? payments : orders, Unpooled.copiedBuffer(letter, UTF_8));
            }
        }
        files.tamper(ORDERS, new byte[0]);
        files.tamper(PAYMENTS, new byte[0]);
        return disk.readAll(FILE);
    }

    private Journal restore(byte[] journal) {
        files.tamper(FILE, journal.clone());
        return Journal.open(disk, DIRECTORY, SETTINGS);
    }

    private static LogFile segment(Disk on, Path path) {
        on.createDirectories(path.getParent());
        var file = on.open(path);
        file.write(Unpooled.EMPTY_BUFFER, 0);
        file.force();
        return file;
    }

    private static void commit(LogFile segment, ByteBuf bytes) {
        segment.write(bytes, segment.size());
        var tail = Tail.of(segment).orElseThrow();
        assertThat(tail.journal().commit(List.of(tail))).isTrue();
    }

    private String text(Path segment) {
        return new String(disk.readAll(segment), UTF_8);
    }
}
