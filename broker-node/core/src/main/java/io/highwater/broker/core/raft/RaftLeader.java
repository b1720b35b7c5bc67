package io.highwater.broker.core.raft;

import io.highwater.broker.protocol.ErrorCode;
import java.util.OptionalInt;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The leader's logic for one epoch: serves fetches, advances the high watermark, and adds and removes voters.
final class RaftLeader {
    /// The token of a voter change that the leader starts itself.
    private static final long NO_CLIENT = -1;

    private static final int MAX_ENDPOINTS = 16;
    private static final int MAX_ENDPOINT_LENGTH = 512;

    private final LocalReplica replica;
    private final LeaderState leadership;
    private final RaftSettings settings;
    private final Consumer<RaftEffect> effects;
    private final FetchPurgatory parked = new FetchPurgatory();
    private @Nullable PendingChange pending;

    /// A voter change that is in the log but not yet committed.
    ///
    /// @param nextOffset the offset after the change's record
    private record PendingChange(long token, long nextOffset) {}

    RaftLeader(LocalReplica replica, LeaderState leadership, RaftSettings settings, Consumer<RaftEffect> effects) {
        this.replica = replica;
        this.leadership = leadership;
        this.settings = settings;
        this.effects = effects;
    }

    LeaderState leadership() {
        return leadership;
    }

    int epoch() {
        return leadership.epoch();
    }

    long deadlineMs() {
        return Math.min(leadership.deadlineMs(), parked.deadlineMs());
    }

    /// Whether the leader's own removal from the voter set is committed, so that it must resign.
    boolean isDone() {
        return !replica.isVoter() && pending == null && replica.areVotersSettled();
    }

    boolean hasLostItsMajority(long nowMs) {
        return leadership.hasLostItsMajority(nowMs);
    }

    void onTick(long nowMs) {
        parked.takeExpired(nowMs).forEach(this::answer);
        announce(nowMs);
    }

    void announce(long nowMs) {
        leadership
                .toAnnounce(nowMs)
                .forEach(voter -> effects.accept(new RaftEffect.Send(
                        voter, new RaftRequest.BeginEpoch(epoch(), replica.key().id()))));
    }

    /// Starts a flush and completes the parked fetches. Followers may store the records before the leader does.
    void onAppended() {
        effects.accept(new RaftEffect.Flush());
        parked.takeAll().forEach(this::answer);
    }

    void onFlushed() {
        advance();
    }

    void onFetch(long token, RaftRequest.Fetch fetch, long nowMs) {
        LogPosition end = replica.end();
        if (isBehindTheStart(fetch)) {
            // The replica's log may have diverged, so its offset counts only after it has the snapshot.
            hear(fetch.replica(), 0, nowMs);
            effects.accept(new RaftEffect.Reply(
                    token,
                    new RaftResponse.SnapshotFirst(
                            epoch(), self(), replica.log().snapshot())));
            return;
        }
        LogPosition common = replica.log().endOf(fetch.lastEpoch());
        if (!isSameHistory(fetch, common)) {
            effects.accept(new RaftEffect.Reply(token, new RaftResponse.Diverged(epoch(), self(), common)));
            return;
        }
        hear(fetch.replica(), fetch.offset(), nowMs);
        advance();
        nameDirectories();
        restoreVote(fetch.replica(), nowMs);
        var question = new FetchPurgatory.Parked(token, fetch, nowMs + settings.fetchMaxWaitMs());
        if (fetch.offset() < end.offset() || fetch.highWatermark() < replica.highWatermark()) {
            answer(question);
        } else {
            parked.park(question).forEach(this::answer);
        }
    }

    void onFetchSnapshot(long token, RaftRequest.FetchSnapshot fetch, long nowMs) {
        if (!fetch.snapshot().equals(replica.log().snapshot())) {
            effects.accept(new RaftEffect.Reply(
                    token, new RaftResponse.Failed(ErrorCode.SNAPSHOT_NOT_FOUND, epoch(), self())));
            return;
        }
        hear(fetch.replica(), 0, nowMs);
        effects.accept(new RaftEffect.ReplySnapshot(token, epoch(), fetch.snapshot(), fetch.position()));
    }

    private void hear(ReplicaKey from, long offset, long nowMs) {
        leadership.fetched(from, offset, replica.end().offset(), nowMs);
    }

    private boolean isBehindTheStart(RaftRequest.Fetch fetch) {
        long start = replica.log().startOffset();
        return fetch.offset() < start
                || (start > 0 && replica.log().endOf(fetch.lastEpoch()).offset() < start);
    }

    private static boolean isSameHistory(RaftRequest.Fetch fetch, LogPosition common) {
        return common.epoch() == fetch.lastEpoch() && fetch.offset() <= common.offset();
    }

    private void answer(FetchPurgatory.Parked question) {
        effects.accept(new RaftEffect.ReplyRecords(
                question.token(), epoch(), question.fetch().offset(), replica.highWatermark()));
    }

    /// Advances the high watermark to the offset that a majority has flushed, once that includes a record of this
    /// epoch. Records of older epochs alone could still be overwritten (Raft §5.4.2).
    private void advance() {
        long offset = leadership.majorityOffset(replica.flushed());
        if (offset <= leadership.startOffset() || !replica.commit(offset)) {
            return;
        }
        effects.accept(new RaftEffect.Committed(replica.highWatermark()));
        parked.takeAll().forEach(this::answer);
        if (pending != null && pending.nextOffset() <= replica.highWatermark()) {
            effects.accept(new RaftEffect.VotersChanged(pending.token(), ErrorCode.NONE, ""));
            pending = null;
        }
    }

    /// Adds, removes or updates one voter, unless another voter change is in progress.
    void onChangeVoters(long token, VoterChange change, long nowMs) {
        if (!maySettle()) {
            refuse(token, ErrorCode.REQUEST_TIMED_OUT, "another change of voters is under way; try again");
            return;
        }
        switch (change) {
            case VoterChange.Add(Voter voter) when !isReachable(voter) -> refuseAddresses(token);
            case VoterChange.Update(Voter voter) when !isReachable(voter) -> refuseAddresses(token);
            case VoterChange.Add(Voter voter) -> add(token, voter, nowMs);
            case VoterChange.Remove(ReplicaKey voter) -> remove(token, voter);
            case VoterChange.Update(Voter voter) -> update(token, voter);
        }
    }

    /// Writes the voters' directory ids to the log once all are known; the configuration has only node ids. From
    /// then on, a node that returns with an empty disk is not mistaken for the replica that voted.
    private void nameDirectories() {
        if (replica.voters().namesDirectories() || !maySettle()) {
            return;
        }
        VoterSet named = replica.voters();
        for (Voter voter : replica.voters().voters()) {
            ReplicaKey key = voter.key().id() == replica.key().id() ? replica.key() : leadership.keyOf(voter.key());
            named = named.with(new Voter(key, voter.endpoints()));
        }
        if (named.namesDirectories()) {
            change(NO_CLIENT, named);
        }
    }

    /// Restores the vote of a node that has returned with a new disk, in two changes: the old directory id is
    /// removed, and then the new one is added. With a single change, the old and the new majority need not overlap.
    /// The node stays in the voter set in between, so that the next leader can finish the change.
    ///
    /// While the old directory still fetches, the new replica is a second process with the same id, and gets no
    /// vote.
    private void restoreVote(ReplicaKey returned, long nowMs) {
        Voter voter = replica.voters().voter(returned.id()).orElse(null);
        if (voter == null || voter.key().matches(returned) || !maySettle() || !leadership.isCaughtUp(returned, nowMs)) {
            return;
        }
        if (voter.key().isVacant()) {
            change(NO_CLIENT, replica.voters().with(new Voter(returned, voter.endpoints())));
        } else if (leadership.doesWithout(returned.id())) {
            change(NO_CLIENT, replica.voters().with(new Voter(returned.vacated(), voter.endpoints())));
        }
    }

    /// Returns whether a voter change may start: only one at a time, and none before this epoch has committed a
    /// record, because an older uncommitted change could still reappear (Ongaro 2015).
    private boolean maySettle() {
        return replica.highWatermark() > leadership.startOffset() && replica.areVotersSettled();
    }

    private void add(long token, Voter voter, long nowMs) {
        int id = voter.key().id();
        if (replica.voters().voter(id).isPresent()) {
            refuse(token, ErrorCode.DUPLICATE_VOTER, "node %s votes already; remove that voter first".formatted(id));
            return;
        }

        if (!leadership.isCaughtUp(voter.key(), nowMs)) {
            refuse(
                    token,
                    ErrorCode.REQUEST_TIMED_OUT,
                    "node %s has not caught up with the metadata log; start it, then try again".formatted(voter.key()));
            return;
        }
        change(token, replica.voters().with(voter));
    }

    private void remove(long token, ReplicaKey voter) {
        if (!replica.voters().contains(voter)) {
            refuse(
                    token,
                    ErrorCode.VOTER_NOT_FOUND,
                    "%s is not among the voters %s".formatted(voter, replica.voters()));
        } else if (replica.voters().size() == 1) {
            refuse(token, ErrorCode.INVALID_REQUEST, "%s is the last voter; add another one first".formatted(voter));
        } else {
            change(token, replica.voters().without(voter.id()));
        }
    }

    private void update(long token, Voter voter) {
        if (!replica.voters().contains(voter.key())) {
            refuse(
                    token,
                    ErrorCode.VOTER_NOT_FOUND,
                    "%s is not among the voters %s".formatted(voter.key(), replica.voters()));
            return;
        }
        change(token, replica.voters().with(voter));
    }

    private static boolean isReachable(Voter voter) {
        return !voter.endpoints().isEmpty()
                && voter.endpoints().size() <= MAX_ENDPOINTS
                && voter.endpoints().stream()
                        .allMatch(place ->
                                place.listener().length() + place.host().length() <= MAX_ENDPOINT_LENGTH);
    }

    private void refuseAddresses(long token) {
        refuse(
                token,
                ErrorCode.INVALID_REQUEST,
                "a voter needs 1 to %s listeners, each with at most %s characters in its name and host together"
                        .formatted(MAX_ENDPOINTS, MAX_ENDPOINT_LENGTH));
    }

    private void refuse(long token, ErrorCode error, String message) {
        effects.accept(new RaftEffect.VotersChanged(token, error, message));
    }

    private void change(long token, VoterSet changed) {
        replica.appendVoters(epoch(), changed);
        leadership.voters(changed);
        pending = new PendingChange(token, replica.end().offset());
        onAppended();
    }

    /// Ends the leadership, and fails the pending requests with `NOT_LEADER_OR_FOLLOWER`.
    void end(int newestEpoch, OptionalInt newLeader) {
        parked.takeAll()
                .forEach(question -> effects.accept(new RaftEffect.Reply(
                        question.token(),
                        new RaftResponse.Failed(ErrorCode.NOT_LEADER_OR_FOLLOWER, newestEpoch, newLeader))));
        if (pending != null) {
            refuse(
                    pending.token(),
                    ErrorCode.NOT_LEADER_OR_FOLLOWER,
                    "another node leads now; ask there whether the change took place");
            pending = null;
        }
    }

    private OptionalInt self() {
        return OptionalInt.of(replica.key().id());
    }
}
