package io.highwater.broker.server.runtime.quorum;

import io.highwater.broker.core.raft.ReplicaKey;
import io.highwater.broker.core.raft.Voter;
import io.highwater.broker.core.raft.VoterSet;
import io.highwater.broker.server.runtime.shard.Shard;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Compares what the log says of this voter with what is so: the metadata directory that it votes with, and where it
/// listens.
///
/// Thread-safety: none; owned by the controller's shard.
final class VoterRegistrationCheck {
    private static final Logger LOG = LoggerFactory.getLogger(VoterRegistrationCheck.class);
    private static final int PLACE_CHECK_MS = 1_000;

    private final ReplicaKey self;
    private final MetadataLog log;
    private final QuorumAddresses addresses;
    private final Supplier<VoterSet> voters;
    private final Function<Voter, Optional<CompletionStage<?>>> tellLeader;
    private final Shard shard;
    private boolean isLost;
    private boolean isTellingItsPlace;

    /// @param voters     as the log names them now
    /// @param tellLeader says where this voter listens; empty while there is no leader to tell
    VoterRegistrationCheck(
            ReplicaKey self,
            MetadataLog log,
            QuorumAddresses addresses,
            Supplier<VoterSet> voters,
            Function<Voter, Optional<CompletionStage<?>>> tellLeader,
            Shard shard) {
        this.self = self;
        this.log = log;
        this.addresses = addresses;
        this.voters = voters;
        this.tellLeader = tellLeader;
        this.shard = shard;
    }

    /// More of the log is committed.
    void compare(VoterSet committed) {
        compareDirectory(committed);
        comparePlace();
    }

    /// A node with an empty disk must not vote as if it knew what was decided before.
    private void compareDirectory(VoterSet committed) {
        boolean wasLost = isLost;
        isLost = committed.voter(self.id()).isPresent() && !committed.contains(self);
        if (isLost && !wasLost) {
            LOG.atWarn()
                    .addKeyValue("node", self.id())
                    .log("this node has a new metadata directory; it gets its vote back when it has caught up");
        } else if (wasLost && committed.contains(self)) {
            LOG.atInfo().addKeyValue("node", self.id()).log("this node votes again");
        }
    }

    /// Others ask a voter for its vote where the log says that it is.
    private void comparePlace() {
        Optional<Voter> moved = log.tellsVoters() ? addresses.moved(self, voters.get()) : Optional.empty();
        if (moved.isEmpty() || isTellingItsPlace) {
            return;
        }
        tellLeader.apply(moved.get()).ifPresent(told -> {
            isTellingItsPlace = true;
            told.whenComplete((_, _) -> shard.schedule(PLACE_CHECK_MS, () -> {
                isTellingItsPlace = false;
                comparePlace();
            }));
        });
    }
}
