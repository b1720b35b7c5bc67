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

/// Checks this voter's directory id and endpoints against the voter set in the metadata log.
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

    /// @param voters supplies the current voter set of the log
    /// @param tellLeader sends this voter's endpoints to the leader; returns empty while there is no leader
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

    /// Runs the checks; called when the committed offset advances.
    void compare(VoterSet committed) {
        compareDirectory(committed);
        comparePlace();
    }

    /// Logs the loss or recovery of the vote. A node with an empty disk has lost its state, and must not vote.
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

    /// Reports changed endpoints to the leader, because candidates send Vote requests to the endpoints in the log.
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
