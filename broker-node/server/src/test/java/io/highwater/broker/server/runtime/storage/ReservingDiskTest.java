package io.highwater.broker.server.runtime.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.highwater.broker.log.store.Disk;
import io.highwater.broker.log.store.DiskFullException;
import io.highwater.broker.log.store.ForwardingDisk;
import io.highwater.broker.log.store.LogFile;
import io.highwater.broker.log.store.SystemDisk;
import io.netty.buffer.Unpooled;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReservingDiskTest {
    private static final long RESERVE_BYTES = 800;

    @TempDir
    private Path directory;

    private long freeBytes = Long.MAX_VALUE;
    private final List<Path> openedDirect = new ArrayList<>();
    private DiskSpace space;
    private Disk disk;

    @BeforeEach
    void reportTheFreeBytes() {
        var measured = new ForwardingDisk(new SystemDisk()) {
            @Override
            public long usableBytes(Path directory) {
                return freeBytes;
            }

            @Override
            public LogFile openDirect(Path file) {
                openedDirect.add(file);
                return open(file);
            }
        };
        space = new DiskSpace(measured, directory, RESERVE_BYTES);
        disk = new ReservingDisk(measured, space);
    }

    @ParameterizedTest
    @CsvSource({
        "orders-0/0.log, 400",
        "orders-0/0.log.cleaned, 400",
        "__consumer_offsets-like-0/0.log, 400",
        "journal, 400",
        "orders-0/0.txnindex, 200",
        "__consumer_offsets-12/0.log, 200",
        "orders-0/0.snapshot, 100",
        "orders-0/leader-epoch-checkpoint.tmp, 50"
    })
    void aFileGrowsDownToItsPartOfTheReserve(String name, long kept) {
        Path file = create(name);

        freeBytes = kept + 1;
        write(file, 0);
        freeBytes = kept;
        write(file, 0);

        assertThatThrownBy(() -> write(file, 1)).isInstanceOf(DiskFullException.class);
    }

    @Test
    void theJournalGetsDirectIoThroughEveryWrapperAndLeavesTheReserve() {
        Path journal = create("journal");
        freeBytes = 400;

        try (var file = new ForwardingDisk(disk) {}.openDirect(journal)) {
            assertThatThrownBy(() -> file.write(Unpooled.wrappedBuffer(new byte[1]), 0))
                    .isInstanceOf(DiskFullException.class);
        }
        assertThat(openedDirect).containsExactly(journal);
    }

    @Test
    void theMetadataLogAndTheCheckpointsGetTheRest() {
        Path segment = create("__cluster_metadata-0/0.log");
        freeBytes = 0;

        write(segment, 0);
        disk.replace(directory.resolve("log-start-offset-checkpoint"), new byte[1]);

        assertThat(segment).hasSize(1);
        assertThat(space.refusesProducers()).isTrue();
        assertThatThrownBy(() -> disk.createDirectories(directory.resolve("new-0")))
                .isInstanceOf(DiskFullException.class);
    }

    @ParameterizedTest
    @CsvSource({"-1, 16777216, 2097152", "-1, 1099511627776, 67108864", "5000, 8000, 5000", "5000, 0, 0", "-1, 0, 0"})
    void theReserveFollowsTheDiskUnlessItIsSet(long configured, long totalBytes, long reserveBytes) {
        assertThat(DiskSpace.reserveBytes(configured, totalBytes)).isEqualTo(reserveBytes);
    }

    private Path create(String name) {
        Path file = directory.resolve(name);
        disk.createDirectories(file.getParent());
        space.begin();
        return file;
    }

    private void write(Path file, long position) {
        try (var open = disk.open(file)) {
            open.write(Unpooled.wrappedBuffer(new byte[1]), position);
        }
    }
}
