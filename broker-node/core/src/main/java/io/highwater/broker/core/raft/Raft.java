package io.highwater.broker.core.raft;

import io.highwater.broker.core.InvariantViolation;
import io.highwater.broker.protocol.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.random.RandomGenerator;

/// The Raft state machine of one metadata log replica: discovers or elects a leader, and then follows or leads.
///
/// An epoch has at most one leader, because each voter votes once per epoch and persists the vote before sending it.
/// Every later leader has all committed records, because a voter grants its vote only to a candidate whose log is at
/// least as up to date as its own.
///
/// Thread-safety: none; owned by the shard of the metadata log. Source: see the package.
public final class Raft {
    /// Caps the back-off at eight times the configured timeouts, which suffices for any working machine.
    private static final int MOST_DOUBLINGS = 3;

    /// The highest epoch to which a request may jump; above it, only the next epoch is accepted. Epochs never
    /// decrease, so one request with the maximum epoch would end all elections. A lagging replica learns the epoch
    /// from responses.
    private static final int LAST_EPOCH_TO_LEAP_TO = Integer.MAX_VALUE / 2;

    private final ReplicaKey self;
    private final LocalReplica replica;
    private final RaftSettings settings;
    private final RandomGenerator random;
    private List<RaftEffect> effects = new ArrayList<>();
    private ElectionState election;
    /// The latest epoch in which this replica led or fetched from the leader, plus the epochs skipped since.
    private int ledEpoch;
    /// How often this observer has timed out on a leader that never responded, since its last successful fetch.
    private int givenUp;
    private EpochState role;

    /// @param configured the voter set to use until the log contains one
    /// @param persisted the state from the last [RaftEffect.Persist] before this start
    public Raft(
            ReplicaKey self,
            VoterSet configured,
            RaftLog log,
            ElectionState persisted,
            RaftSettings settings,
            RandomGenerator random,
            long nowMs) {
        this.self = self;
        this.replica = new LocalReplica(self, configured, log);
        this.settings = settings;
        this.random = random;
        this.election = persisted;
        this.ledEpoch =
                persisted.leaderId().isPresent() ? persisted.epoch() : log.end().epoch();
        this.role = new EpochState.Unattached(nowMs + electionTimeoutMs());
    }

    /// Starts the state machine. Must be called once, before any event.
    public List<RaftEffect> start(long nowMs) {
        if (election.isLedBy(self.id())) {
            // Records of that epoch may have been lost with the page cache, so leading it cannot resume.
            election = new ElectionState(election.epoch(), OptionalInt.empty(), election.votedFor());
        }
        if (election.leaderId().isPresent()) {
            follow(election.leaderId().getAsInt(), nowMs);
            emit(new RaftEffect.Leader(election.epoch(), election.leaderId()));
        } else if (replica.isVoter() && replica.voters().size() == 1) {
            becomeProspective(nowMs);
        }
        return drain();
    }

    /// Handles one event, and returns the effects that the host must execute in order.
    public List<RaftEffect> on(RaftEvent event, long nowMs) {
        switch (event) {
            case RaftEvent.Tick _ -> {}
            case RaftEvent.Asked(long token, RaftRequest request) -> onAsked(token, request, nowMs);
            case RaftEvent.Answered(int node, RaftRequest request, RaftResponse response) ->
                onAnswered(node, request, response, nowMs);
            case RaftEvent.Unanswered(int _, RaftRequest request) -> onUnanswered(request, nowMs);
            case RaftEvent.Disconnected(int node) -> onDisconnected(node, nowMs);
            case RaftEvent.Appended _ -> leading().ifPresent(RaftLeader::onAppended);
            case RaftEvent.Flushed(long nextOffset) -> onFlushed(nextOffset);
            case RaftEvent.ChangeVoters(long token, VoterChange change) -> onChangeVoters(token, change, nowMs);
            case RaftEvent.Resign _ -> leading().ifPresent(leading -> resign(nowMs));
        }
        onTime(nowMs);
        return drain();
    }

    private List<RaftEffect> drain() {
        var drained = effects;
        effects = new ArrayList<>();
        return drained;
    }

    private void emit(RaftEffect effect) {
        effects.add(effect);
    }

    // ---- timeouts

    /// Returns when [RaftEvent.Tick] is due, unless another event arrives first.
    public long nextDeadlineMs() {
        return role.deadlineMs();
    }

    private void onTime(long nowMs) {
        switch (role) {
            case EpochState.Unattached(long deadlineMs) -> onUnattachedTime(deadlineMs, nowMs);
            case EpochState.Follower follower -> onFollowerTime(follower, nowMs);
            case EpochState.Prospective(EpochElection _, long deadlineMs) -> {
                if (nowMs >= deadlineMs) {
                    giveUpProspect(nowMs);
                }
            }
            case EpochState.Candidate(EpochElection _, long deadlineMs) -> {
                if (nowMs >= deadlineMs) {
                    becomeProspective(nowMs);
                }
            }
            case EpochState.Leader(RaftLeader leading) -> onLeaderTime(leading, nowMs);
            case EpochState.Resigned(long deadlineMs) -> {
                if (nowMs >= deadlineMs) {
                    role = new EpochState.Unattached(nowMs + electionTimeoutMs());
                }
            }
        }
    }

    private void onUnattachedTime(long deadlineMs, long nowMs) {
        if (nowMs < deadlineMs) {
            return;
        }
        if (replica.mayLead()) {
            becomeProspective(nowMs);
            return;
        }
        // An observer fetches from a random voter, whose response names the leader.
        role = new EpochState.Unattached(nowMs + settings.electionTimeoutMs());
        List<Integer> others = others();
        if (!others.isEmpty()) {
            LogPosition end = replica.end();
            emit(new RaftEffect.Send(
                    others.get(random.nextInt(others.size())),
                    new RaftRequest.Fetch(election.epoch(), self, end.offset(), end.epoch(), replica.highWatermark())));
        }
    }

    private void onFollowerTime(EpochState.Follower follower, long nowMs) {
        if (nowMs < follower.silentAtMs()) {
            follower.following().proceed(nowMs);
        } else if (replica.mayLead()) {
            becomeProspective(nowMs);
        } else {
            givenUp += follower.hasHeard() ? 0 : 1;
            becomeUnattached(nowMs);
        }
    }

    private void onLeaderTime(RaftLeader leading, long nowMs) {
        if (leading.hasLostItsMajority(nowMs) || leading.isDone()) {
            resign(nowMs);
        } else {
            leading.onTick(nowMs);
        }
    }

    /// Ends a failed pre-vote: follows the known leader again for one election timeout, or else retries.
    private void giveUpProspect(long nowMs) {
        if (election.leaderId().isPresent() && !election.isLedBy(self.id())) {
            role = new EpochState.Follower(
                    newFollowing(election.leaderId().getAsInt()), nowMs + electionTimeoutMs(), false);
            onTime(nowMs);
        } else {
            becomeProspective(nowMs);
        }
    }

    private int electionTimeoutMs() {
        int timeoutMs = patient(settings.electionTimeoutMs());
        return timeoutMs + random.nextInt(timeoutMs);
    }

    private int backoffMs() {
        return random.nextInt(patient(settings.electionBackoffMaxMs()));
    }

    /// Doubles a timeout for each epoch without a leader. Otherwise, voters that respond too slowly would lose one
    /// election after another, and disrupt each other.
    private int patient(int ms) {
        return ms << Math.clamp(Math.max(election.epoch() - ledEpoch - 1L, givenUp), 0, MOST_DOUBLINGS);
    }

    // ---- incoming requests

    private void onAsked(long token, RaftRequest request, long nowMs) {
        if (!isPossible(request)) {
            fail(token, ErrorCode.INVALID_REQUEST);
            return;
        }
        switch (request) {
            case RaftRequest.Vote vote -> onVote(token, vote, nowMs);
            case RaftRequest.BeginEpoch begin -> onBeginEpoch(token, begin, nowMs);
            case RaftRequest.EndEpoch end -> onEndEpoch(token, end, nowMs);
            case RaftRequest.Fetch fetch ->
                leadingFor(token, fetch).ifPresent(leading -> leading.onFetch(token, fetch, nowMs));
            case RaftRequest.FetchSnapshot fetch ->
                leadingFor(token, fetch).ifPresent(leading -> leading.onFetchSnapshot(token, fetch, nowMs));
        }
    }

    /// Whether a replica that follows the protocol could have sent the request.
    private boolean isPossible(RaftRequest request) {
        if (request.epoch() > Math.max(LAST_EPOCH_TO_LEAP_TO, election.epoch() + 1L)) {
            return false;
        }
        return switch (request) {
            case RaftRequest.Vote vote -> vote.candidate().id() >= 0;
            case RaftRequest.BeginEpoch(int epoch, int leaderId) -> mayLead(leaderId, epoch);
            case RaftRequest.EndEpoch(int epoch, int leaderId, var _) -> mayLead(leaderId, epoch);
            case RaftRequest.Fetch fetch -> fetch.offset() >= 0;
            case RaftRequest.FetchSnapshot fetch -> fetch.position() >= 0;
        };
    }

    private boolean mayLead(int other, int epoch) {
        boolean isTaken = epoch == election.epoch() && election.leaderId().isPresent() && !election.isLedBy(other);
        return other >= 0 && other != self.id() && !isTaken;
    }

    private void onVote(long token, RaftRequest.Vote vote, long nowMs) {
        if (!vote.voter().matches(self)) {
            fail(token, ErrorCode.INVALID_VOTER_KEY);
            return;
        }
        if (vote.epoch() < election.epoch()) {
            fail(token, ErrorCode.FENCED_LEADER_EPOCH);
            return;
        }
        learn(vote.epoch(), OptionalInt.empty(), nowMs);
        boolean isGranted = vote.isPreVote() ? wouldVoteFor(vote) : votesFor(vote);
        if (isGranted && !vote.isPreVote()) {
            elect(election.vote(vote.candidate()));
            role = new EpochState.Unattached(nowMs + electionTimeoutMs());
        }
        emit(new RaftEffect.Reply(token, new RaftResponse.Voted(election.epoch(), election.leaderId(), isGranted)));
    }

    /// Decides a pre-vote. It is refused while this replica leads or has contact with the leader.
    private boolean wouldVoteFor(RaftRequest.Vote vote) {
        return switch (role) {
            case EpochState.Leader _ -> false;
            case EpochState.Follower follower -> !follower.hasHeard() && isLongEnough(vote);
            case EpochState.Unattached _, EpochState.Prospective _, EpochState.Candidate _, EpochState.Resigned _ ->
                isLongEnough(vote);
        };
    }

    private boolean votesFor(RaftRequest.Vote vote) {
        return election.leaderId().isEmpty()
                && election.votedFor().map(vote.candidate()::equals).orElseGet(() -> isLongEnough(vote));
    }

    private boolean isLongEnough(RaftRequest.Vote vote) {
        return vote.end().compareTo(replica.end()) >= 0;
    }

    private void onBeginEpoch(long token, RaftRequest.BeginEpoch begin, long nowMs) {
        if (begin.epoch() < election.epoch()) {
            fail(token, ErrorCode.FENCED_LEADER_EPOCH);
            return;
        }
        learn(begin.epoch(), OptionalInt.of(begin.leaderId()), nowMs);
        if (!(role instanceof EpochState.Follower)) {
            follow(begin.leaderId(), nowMs);
        }
        note(token);
    }

    private void onEndEpoch(long token, RaftRequest.EndEpoch end, long nowMs) {
        if (end.epoch() < election.epoch()) {
            fail(token, ErrorCode.FENCED_LEADER_EPOCH);
            return;
        }
        learn(end.epoch(), OptionalInt.of(end.leaderId()), nowMs);
        note(token);
        if (role instanceof EpochState.Follower && replica.mayLead()) {
            succeed(end.successors().indexOf(self.id()), nowMs);
        }
    }

    /// Schedules the election after a resignation. The voter with the longest log starts at once; others wait by
    /// rank.
    private void succeed(int rank, long nowMs) {
        if (rank == 0) {
            becomeProspective(nowMs);
        } else {
            int waits = rank < 0 ? replica.voters().size() : rank;
            role = new EpochState.Unattached(nowMs + (long) waits * settings.disconnectGraceMs() + backoffMs());
        }
    }

    /// Returns the leader logic if this replica leads in the request's epoch, and otherwise rejects the request.
    private Optional<RaftLeader> leadingFor(long token, RaftRequest request) {
        if (request.epoch() < election.epoch()) {
            fail(token, ErrorCode.FENCED_LEADER_EPOCH);
        } else if (request.epoch() > election.epoch()) {
            fail(token, ErrorCode.UNKNOWN_LEADER_EPOCH);
        } else if (role instanceof EpochState.Leader(RaftLeader leading)) {
            return Optional.of(leading);
        } else {
            fail(token, ErrorCode.NOT_LEADER_OR_FOLLOWER);
        }
        return Optional.empty();
    }

    private void fail(long token, ErrorCode error) {
        emit(new RaftEffect.Reply(token, new RaftResponse.Failed(error, election.epoch(), election.leaderId())));
    }

    private void note(long token) {
        emit(new RaftEffect.Reply(token, new RaftResponse.Noted(election.epoch(), election.leaderId())));
    }

    // ---- responses

    private void onAnswered(int node, RaftRequest request, RaftResponse response, long nowMs) {
        learn(response.epoch(), response.leaderId(), nowMs);
        if (response.epoch() == election.epoch() && response.leaderId().equals(OptionalInt.of(node))) {
            believe(node, nowMs);
        }
        if (request.epoch() != election.epoch() || response.epoch() != election.epoch()) {
            return; // The request or the response belongs to an earlier epoch.
        }
        switch (request) {
            case RaftRequest.Vote vote -> onVoted(node, vote, response, nowMs);
            case RaftRequest.Fetch _, RaftRequest.FetchSnapshot _ -> onFetchAnswer(request, response, nowMs);
            case RaftRequest.BeginEpoch _, RaftRequest.EndEpoch _ -> {}
        }
    }

    private void onVoted(int node, RaftRequest.Vote vote, RaftResponse response, long nowMs) {
        boolean isGranted = response instanceof RaftResponse.Voted voted && voted.granted();
        if (vote.isPreVote() && role instanceof EpochState.Prospective(EpochElection ballot, long deadlineMs)) {
            ballot.record(node, isGranted);
            if (ballot.isWon()) {
                becomeCandidate(nowMs);
            } else if (ballot.isLost()) {
                role = new EpochState.Prospective(ballot, Math.min(deadlineMs, nowMs + backoffMs()));
            }
        } else if (!vote.isPreVote() && role instanceof EpochState.Candidate(EpochElection ballot, long deadlineMs)) {
            ballot.record(node, isGranted);
            if (ballot.isWon()) {
                becomeLeader(ballot, nowMs);
            } else if (ballot.isLost()) {
                role = new EpochState.Candidate(ballot, Math.min(deadlineMs, nowMs + backoffMs()));
            }
        }
    }

    private void onFetchAnswer(RaftRequest request, RaftResponse response, long nowMs) {
        if (role instanceof EpochState.Follower(RaftFollower following, long silentAtMs, boolean hasHeard)
                && following.isAwaiting(request)) {
            if (following.onAnswer(response, nowMs)) {
                ledEpoch = election.epoch();
                givenUp = 0;
                role = new EpochState.Follower(following, nowMs + following.adaptiveTimeoutMs(), true);
            } else {
                role = new EpochState.Follower(following, silentAtMs, hasHeard);
            }
        }
    }

    private void onUnanswered(RaftRequest request, long nowMs) {
        if (role instanceof EpochState.Follower follower) {
            follower.following().onUnanswered(request, nowMs);
        }
    }

    /// Shortens the fetch timeout when the leader disconnects, as a dead process does. The delay is random, so that
    /// the voters do not all become candidates at once; those still in contact with the leader refuse the pre-vote.
    private void onDisconnected(int node, long nowMs) {
        if (role instanceof EpochState.Follower(RaftFollower following, long silentAtMs, boolean hasHeard)
                && following.leaderId() == node
                && replica.mayLead()) {
            long graceMs = random.nextInt(settings.disconnectGraceMs());
            role = new EpochState.Follower(following, Math.min(silentAtMs, nowMs + graceMs), hasHeard);
        }
    }

    // ---- flushes and voter changes

    private void onFlushed(long nextOffset) {
        replica.flushed(nextOffset);
        leading().ifPresent(RaftLeader::onFlushed);
    }

    private void onChangeVoters(long token, VoterChange change, long nowMs) {
        leading()
                .ifPresentOrElse(
                        leading -> leading.onChangeVoters(token, change, nowMs),
                        () -> emit(new RaftEffect.VotersChanged(
                                token, ErrorCode.NOT_LEADER_OR_FOLLOWER, "this node does not lead the quorum")));
    }

    // ---- state transitions

    /// Adopts a newer epoch, and its leader if known, from another node's request or response.
    private void learn(int epoch, OptionalInt leaderId, long nowMs) {
        if (epoch > election.epoch()) {
            endLeadership(epoch, leaderId);
            // Skipped epochs do not indicate slow elections: any client of the listener can send a high epoch.
            ledEpoch += epoch - election.epoch() - 1;
            elect(ElectionState.of(epoch));
            role = new EpochState.Unattached(nowMs + electionTimeoutMs());
        }
        if (epoch == election.epoch()
                && election.leaderId().isEmpty()
                && leaderId.isPresent()
                && leaderId.getAsInt() != self.id()) {
            follow(leaderId.getAsInt(), nowMs);
        }
    }

    /// Follows a node that responds that it leads this epoch. This overrides a request that named another leader,
    /// which any client of the listener could have sent.
    private void believe(int leaderId, long nowMs) {
        if (!election.isLedBy(leaderId) && !election.isLedBy(self.id()) && leaderId != self.id()) {
            becomeUnattached(nowMs);
            follow(leaderId, nowMs);
        }
    }

    private void follow(int leaderId, long nowMs) {
        if (leaderId == self.id()) {
            throw new InvariantViolation(
                    "node %s is said to lead epoch %s but does not".formatted(self.id(), election.epoch()));
        }
        if (!election.isLedBy(leaderId)) {
            elect(election.wonBy(leaderId));
            emit(new RaftEffect.Leader(election.epoch(), election.leaderId()));
        }
        role = new EpochState.Follower(newFollowing(leaderId), nowMs + patient(settings.fetchTimeoutMs()), false);
    }

    private RaftFollower newFollowing(int leaderId) {
        return new RaftFollower(replica, election.epoch(), leaderId, settings, this::emit);
    }

    private void becomeUnattached(long nowMs) {
        election = new ElectionState(election.epoch(), OptionalInt.empty(), election.votedFor());
        role = new EpochState.Unattached(nowMs + electionTimeoutMs());
    }

    private void becomeProspective(long nowMs) {
        var ballot = new EpochElection(replica.voters(), self.id());
        role = new EpochState.Prospective(ballot, nowMs + electionTimeoutMs());
        if (ballot.isWon()) {
            becomeCandidate(nowMs);
        } else {
            askForVotes(true);
        }
    }

    private void becomeCandidate(long nowMs) {
        elect(ElectionState.of(election.epoch() + 1).vote(self));
        var ballot = new EpochElection(replica.voters(), self.id());
        role = new EpochState.Candidate(ballot, nowMs + electionTimeoutMs());
        if (ballot.isWon()) {
            becomeLeader(ballot, nowMs);
        } else {
            askForVotes(false);
        }
    }

    private void askForVotes(boolean isPreVote) {
        for (int voter : others()) {
            ReplicaKey key = replica.voters().voter(voter).orElseThrow().key();
            emit(new RaftEffect.Send(
                    voter, new RaftRequest.Vote(election.epoch(), self, key, replica.end(), isPreVote)));
        }
    }

    private List<Integer> others() {
        return replica.voters().ids().stream()
                .filter(id -> id != self.id())
                .sorted()
                .toList();
    }

    private void becomeLeader(EpochElection ballot, long nowMs) {
        elect(election.wonBy(self.id()));
        ledEpoch = election.epoch();
        var leadership = new LeaderState(
                self.id(), election.epoch(), replica.voters(), replica.end().offset(), settings, nowMs);
        replica.appendLeaderChange(election.epoch(), ballot);
        var leading = new RaftLeader(replica, leadership, settings, this::emit);
        role = new EpochState.Leader(leading);
        leading.onAppended();
        leading.announce(nowMs);
        emit(new RaftEffect.Leader(election.epoch(), election.leaderId()));
    }

    /// Resigns and sends EndQuorumEpoch, so that no follower has to wait for a timeout.
    private void resign(long nowMs) {
        if (!(role instanceof EpochState.Leader(RaftLeader leading))) {
            return;
        }
        var farewell = new RaftRequest.EndEpoch(
                election.epoch(), self.id(), leading.leadership().successors());
        others().forEach(voter -> emit(new RaftEffect.Send(voter, farewell)));
        endLeadership(election.epoch(), OptionalInt.empty());
        role = new EpochState.Resigned(nowMs + electionTimeoutMs());
    }

    private void endLeadership(int newestEpoch, OptionalInt newLeader) {
        leading().ifPresent(leading -> {
            leading.end(newestEpoch, newLeader);
            emit(new RaftEffect.Leader(newestEpoch, newLeader));
        });
    }

    private void elect(ElectionState decided) {
        election = decided;
        emit(new RaftEffect.Persist(decided));
    }

    // ---- queries

    private Optional<RaftLeader> leading() {
        return role instanceof EpochState.Leader(RaftLeader leading) ? Optional.of(leading) : Optional.empty();
    }

    /// Returns the leader's view of the other replicas, or empty if this replica is not the leader.
    public Optional<LeaderState> leadership() {
        return leading().map(RaftLeader::leadership);
    }

    /// Returns the latest known epoch, with its leader and this replica's vote.
    public ElectionState election() {
        return election;
    }

    /// Returns the offset before which all records are committed.
    public long highWatermark() {
        return replica.highWatermark();
    }

    /// Whether this node leads and has not yet committed a record of its epoch. The previous leader may then have
    /// had a higher [#highWatermark].
    public boolean isNewLeader() {
        return leadership()
                .filter(leading -> highWatermark() <= leading.startOffset())
                .isPresent();
    }

    /// Returns this replica's current health as a member of the quorum.
    public Standing standing() {
        boolean hasQuorum = role instanceof EpochState.Leader
                || (role instanceof EpochState.Follower follower && follower.hasHeard());
        return hasQuorum ? replica.standing() : Standing.NO_QUORUM;
    }

    /// Returns the latest voter set in the local log, even if it is not committed.
    public VoterSet voters() {
        return replica.voters();
    }

    /// Returns the voter set before `offset`, for the header of a snapshot that ends there.
    public VoterSet votersAt(long offset) {
        return replica.votersAt(offset);
    }
}
