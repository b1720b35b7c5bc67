package io.highwater.broker.server.runtime.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.broker.core.raft.ElectionState;
import io.highwater.broker.core.raft.LogPosition;
import io.highwater.broker.core.raft.Raft;
import io.highwater.broker.core.raft.RaftEffect;
import io.highwater.broker.core.raft.RaftEvent;
import io.highwater.broker.core.raft.RaftRequest;
import io.highwater.broker.core.raft.RaftSettings;
import io.highwater.broker.core.raft.ReplicaKey;
import io.highwater.broker.core.raft.Voter;
import io.highwater.broker.core.raft.VoterSet;
import io.highwater.broker.log.journal.JournalSettings;
import io.highwater.broker.log.store.SystemDisk;
import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.server.runtime.shard.InlineBackground;
import io.highwater.broker.server.runtime.shard.ManualShard;
import io.highwater.broker.server.runtime.storage.LogManager;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RaftDriverTest {
    private static final ReplicaKey SELF = new ReplicaKey(1, new Uuid(1, 1));
    private static final ReplicaKey OTHER = new ReplicaKey(2, new Uuid(2, 2));
    private static final VoterSet VOTERS =
            VoterSet.of(List.of(new Voter(SELF, List.of()), new Voter(OTHER, List.of())));

    private final ManualShard shard = new ManualShard();
    private final SystemDisk disk = new SystemDisk();
    private final InlineBackground background = new InlineBackground();

    // A node's listeners open just before it joins the quorum.
    @Test
    void aRequestThatArrivesBeforeTheStartIsAnsweredOnceItsEpochIsOnDisk(@TempDir Path directory) {
        try (LogManager storage = LogManager.open(
                disk, JournalSettings.OFF, 0, List.of(directory), directory, 1, "", () -> "c", new SecureRandom())) {
            var log = new MetadataLog(OpenedMetadata.open(storage, 0), shard, background);
            var state = new QuorumStateStore(disk, log.log().directory());
            var storedAtReply = new ArrayList<Integer>();
            var driver = new RaftDriver(
                    new Raft(SELF, VOTERS, log, ElectionState.NONE, RaftSettings.DEFAULT, new Random(7), 0),
                    state,
                    log,
                    shard,
                    background,
                    effect -> {
                        if (effect instanceof RaftEffect.Reply) {
                            storedAtReply.add(state.read(0, false).epoch());
                        }
                    },
                    Assertions::fail);

            driver.offer(new RaftEvent.Asked(0, new RaftRequest.Vote(5, OTHER, SELF, new LogPosition(0, 0), false)));
            driver.start();
            shard.runAll();
            log.log().abandon();

            assertThat(storedAtReply).containsExactly(5);
        }
    }
}
