package io.highwater.broker.server.runtime.quorum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.highwater.broker.core.raft.LogPosition;
import io.highwater.broker.core.raft.VoterSet;
import io.highwater.broker.log.store.SystemDisk;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotsTest {
    @Test
    void aSnapshotThatWasReplacedIsNotServedAsAnEmptyOne(@TempDir Path directory) {
        var snapshots = new Snapshots(new SystemDisk(), directory);
        var replaced = new LogPosition(10, 1);
        for (LogPosition snapshot : List.of(replaced, new LogPosition(20, 1))) {
            snapshots.write(snapshot, VoterSet.EMPTY, List.of(), 0);
            snapshots.adopt(snapshot).run();
        }

        assertThatThrownBy(() -> snapshots.read(replaced, 0, 1_000)).hasMessageContaining("is gone");
        assertThat(directory.toFile().list()).hasSize(1);
    }
}
