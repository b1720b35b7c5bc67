package io.highwater.broker.core.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.Uuid;
import java.util.List;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Any client of an unauthenticated controller listener can send a much higher epoch and a nonexistent leader. Skipped
/// epochs must not count as lost elections, so that the timeouts stay short.
class EpochLeapTest {
    private static final RaftSettings SETTINGS = RaftSettings.DEFAULT;
    private static final ReplicaKey VOTER = new ReplicaKey(1, Uuid.ZERO);
    private static final int UNKNOWN_NODE = 7;

    @ParameterizedTest
    @ValueSource(ints = {2, 5, Integer.MAX_VALUE / 2})
    void theOnlyVoterLeadsAgainAfterOneFetchTimeout(int epoch) {
        Raft voter = started(VOTER);

        voter.on(new RaftEvent.Asked(0, new RaftRequest.BeginEpoch(epoch, UNKNOWN_NODE)), 0);
        voter.on(new RaftEvent.Tick(), SETTINGS.fetchTimeoutMs());

        assertThat(voter.leadership()).map(LeaderState::epoch).contains(epoch + 1);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 5, Integer.MAX_VALUE / 2})
    void anObserverGivesTheLeaderUpAfterOneFetchTimeout(int epoch) {
        var self = new ReplicaKey(2, Uuid.ZERO);
        Raft observer = started(self);
        var answer = new RaftResponse.Failed(ErrorCode.FENCED_LEADER_EPOCH, epoch, OptionalInt.of(UNKNOWN_NODE));

        observer.on(new RaftEvent.Answered(VOTER.id(), new RaftRequest.Fetch(0, self, 0, 0, 0), answer), 0);
        observer.on(new RaftEvent.Tick(), SETTINGS.fetchTimeoutMs());

        assertThat(observer.election().leaderId()).isEmpty();
    }

    private static Raft started(ReplicaKey self) {
        var voters = VoterSet.of(List.of(new Voter(VOTER, List.of())));
        var raft = new Raft(self, voters, new SimulatedLog(), ElectionState.NONE, SETTINGS, new SplittableRandom(1), 0);
        raft.start(0);
        return raft;
    }
}
