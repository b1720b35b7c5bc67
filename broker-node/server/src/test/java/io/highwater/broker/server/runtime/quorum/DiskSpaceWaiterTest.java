package io.highwater.broker.server.runtime.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.broker.log.store.DiskFullException;
import io.highwater.broker.server.runtime.shard.ManualShard;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.slf4j.event.SubstituteLoggingEvent;
import org.slf4j.helpers.SubstituteLogger;

class DiskSpaceWaiterTest {
    private final ManualShard shard = new ManualShard();
    private final LinkedBlockingQueue<SubstituteLoggingEvent> said = new LinkedBlockingQueue<>();
    private final DiskSpaceWaiter diskSpace = new DiskSpaceWaiter(shard, new SubstituteLogger("room", said, false));
    private int attempts;

    private void write() {
        attempts++;
        diskSpace.await(
                new DiskFullException("write", Path.of("log"), 0, new IOException("no space left")), this::write);
    }

    @Test
    void aFullDiskIsReportedOnceHoweverLongItStaysFull() {
        write();
        for (int second = 0; second < 10; second++) {
            shard.pass(1_000);
        }

        assertThat(attempts).isEqualTo(11);
        assertThat(said).hasSize(1);
    }

    @Test
    void roomIsReportedOnceAndTheNextFullDiskAgain() {
        write();
        diskSpace.found();
        diskSpace.found();
        assertThat(said).hasSize(2);

        write();
        assertThat(said).hasSize(3);
    }
}
