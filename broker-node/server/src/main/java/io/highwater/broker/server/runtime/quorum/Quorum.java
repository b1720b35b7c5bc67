package io.highwater.broker.server.runtime.quorum;

import io.highwater.broker.core.raft.ElectionState;
import io.highwater.broker.core.raft.LogPosition;
import io.highwater.broker.core.raft.Raft;
import io.highwater.broker.core.raft.RaftEffect;
import io.highwater.broker.core.raft.RaftEvent;
import io.highwater.broker.core.raft.RaftRequest;
import io.highwater.broker.core.raft.RaftResponse;
import io.highwater.broker.core.raft.RaftSettings;
import io.highwater.broker.core.raft.ReplicaKey;
import io.highwater.broker.core.raft.Standing;
import io.highwater.broker.core.raft.Voter;
import io.highwater.broker.core.raft.VoterChange;
import io.highwater.broker.core.raft.VoterSet;
import io.highwater.broker.log.store.DirectoryFaultException;
import io.highwater.broker.log.store.Disk;
import io.highwater.broker.log.store.DiskFullException;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.wire.BufferRecords;
import io.highwater.broker.protocol.wire.Message;
import io.highwater.broker.protocol.wire.Records;
import io.highwater.broker.server.runtime.peer.Peer;
import io.highwater.broker.server.runtime.peer.Peers;
import io.highwater.broker.server.runtime.shard.Background;
import io.highwater.broker.server.runtime.shard.Shard;
import io.netty.buffer.ByteBuf;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/// This node's replica in the metadata quorum: executes the effects of [Raft], whose events come from [RaftDriver].
///
/// Thread-safety: public methods from any thread, unless stated otherwise; the rest is owned by the controller's shard.
public final class Quorum {
    /// The maximum size of the records in one response.
    private static final int MAX_BYTES = 8 * 1024 * 1024;

    private final ReplicaKey self;
    private final VoterSet configured;
    private final QuorumAddresses addresses;
    private final MetadataLog log;
    private final RaftRequestMapper questions;
    private final Peers peers;
    private final Shard shard;
    private final Background background;
    private final Raft raft;
    private final RaftDriver loop;
    private final Map<Long, CompletableFuture<RaftResponse>> questioners = new HashMap<>();
    private final Map<Long, CompletableFuture<VotersChanged>> changes = new HashMap<>();
    private final RefusingVoters refusals;
    private final VoterRegistrationCheck registrationCheck;
    private final Supplier<List<Peer>> contacts;
    private final LeaderDiscovery discovery;
    private QuorumListener listener = new Silence();
    private long tokens;
    private volatile Optional<Peer> leader = Optional.empty();

    /// The result of a voter change.
    ///
    /// @param message the reason and remedy, if the change was rejected
    public record VotersChanged(ErrorCode error, String message) {}

    /// A no-op listener, used until the real one is set.
    private static final class Silence implements QuorumListener {
        @Override
        public void committed(long offset) {}

        @Override
        public void leaderChanged(int epoch, OptionalInt leaderId) {}

        @Override
        public void failed(Throwable cause) {}
    }

    /// Reads this replica's election state. Blocking.
    ///
    /// @param configured the voters to use until the log contains a voter set
    /// @param addresses the configured voter addresses
    /// @param contacts supplies further nodes that may know the leader
    public Quorum(
            ReplicaKey self,
            VoterSet configured,
            List<Peer> addresses,
            Supplier<List<Peer>> contacts,
            MetadataLog log,
            Disk disk,
            RaftSettings settings,
            String clusterId,
            Peers peers,
            Shard shard,
            Background background,
            RandomGenerator random) {
        this.self = self;
        this.configured = configured;
        this.addresses = new QuorumAddresses(addresses);
        this.log = log;
        var state = new QuorumStateStore(disk, log.log().directory());
        this.questions = new RaftRequestMapper(
                clusterId, settings.fetchTimeoutMs(), settings.fetchMaxWaitMs(), () -> voter(self.id()), this::learn);
        this.peers = peers;
        this.shard = shard;
        this.background = background;
        VoterSet voters =
                log.voters().isEmpty() ? configured : log.voters().getLast().voters();
        boolean isAlone = voters.size() == 1 && voters.contains(self);
        ElectionState persisted = state.read(log.end().epoch(), isAlone);
        this.raft = new Raft(self, configured, log, persisted, settings, random, shard.monotonicMs());
        this.refusals = new RefusingVoters(self.id());
        this.registrationCheck =
                new VoterRegistrationCheck(self, log, this.addresses, raft::voters, this::tellLeader, shard);
        this.contacts = contacts;
        this.discovery = new LeaderDiscovery(self, questions, peers, shard, settings.fetchTimeoutMs());
        this.loop =
                new RaftDriver(raft, state, log, shard, background, this::carryOut, error -> listener.failed(error));
    }

    /// Joins the quorum.
    public void start(QuorumListener hears) {
        peers.onDisconnected(peer -> shard.execute(() -> loop.offer(new RaftEvent.Disconnected(peer.id()))));
        shard.execute(() -> {
            listener = hears;
            loop.start();
        });
    }

    /// Leaves the quorum once a running flush has ended. A leader resigns first, so that no node waits for it.
    public CompletionStage<Void> stop() {
        return shard.ask(loop::stop);
    }

    /// Leaves the quorum immediately, and notifies the listener. Must be called on the controller's shard.
    public void fail(Throwable error) {
        loop.fail(error);
    }

    // --- local operations

    /// Whether this node leads the epoch. Must be called on the controller's shard.
    public boolean leads(int epoch) {
        return !loop.hasEnded()
                && raft.leadership().filter(leading -> leading.epoch() == epoch).isPresent();
    }

    /// Appends and releases a batch of the active controller. Must be called on the controller's shard, and only
    /// while this node [#leads].
    public void append(int epoch, ByteBuf batch) {
        try {
            log.append(epoch, batch);
        } catch (DiskFullException e) {
            // Only this operation fails; there may be space for the next one.
            throw e;
        } catch (DirectoryFaultException e) {
            loop.fail(e);
            throw e;
        }
        loop.offer(new RaftEvent.Appended());
    }

    /// Adds, removes or updates a voter.
    public CompletionStage<VotersChanged> change(VoterChange change) {
        return shard.ask(() -> {
            var outcome = new CompletableFuture<VotersChanged>();
            changes.put(tokens, outcome);
            loop.offer(new RaftEvent.ChangeVoters(tokens++, change));
            return outcome;
        });
    }

    /// Returns this node's current health as a quorum member.
    public Standing standing() {
        return loop.standing();
    }

    /// Returns a message for operators on what this node is waiting for; empty if its [#standing] is healthy.
    public Optional<String> problem() {
        return switch (standing()) {
            case NO_QUORUM -> Optional.of("this node has no quorum: it must reach a majority of the voters");
            case CATCHING_UP -> Optional.of("this node is copying the metadata log from the leader of the quorum");
            case AWAITING_VOTE ->
                Optional.of(
                        "this node has a new metadata directory and waits for its vote in the quorum; keep the other"
                                + " voters running");
            case SOUND -> Optional.empty();
        };
    }

    public CompletionStage<QuorumStatus> status() {
        return shard.ask(() -> CompletableFuture.completedFuture(new QuorumStatus(
                self,
                raft.election().epoch(),
                raft.election().leaderId(),
                raft.isNewLeader() ? -1 : raft.highWatermark(),
                log.end().offset(),
                raft.voters(),
                raft.leadership().map(leading -> leading.replicas()).orElse(List.of()),
                shard.nowMs(),
                shard.nowMs() - shard.monotonicMs())));
    }

    /// Returns the voters before an offset, for a snapshot that ends there. Must be called on the controller's
    /// shard.
    VoterSet votersAt(long offset) {
        return raft.votersAt(offset);
    }

    /// Records the address that a leader has announced.
    void heard(Peer leader) {
        shard.run(() -> learn(leader));
    }

    private void learn(Peer named) {
        addresses.heard(named, raft.voters());
        if (leader.isEmpty()
                && raft.election().leaderId().equals(OptionalInt.of(named.id()))
                && named.id() != self.id()) {
            leader = voter(named.id());
        }
    }

    /// Returns the leader's address, for redirecting requests; empty if unknown.
    Optional<Peer> leader() {
        return leader;
    }

    /// Returns a voter's address. Must be called on the controller's shard.
    public Optional<Peer> voter(int id) {
        return addresses.of(id, raft.voters()).or(() -> addresses.of(id, configured));
    }

    // --- requests from other replicas

    /// Handles a request from another replica.
    CompletionStage<RaftResponse> answer(RaftRequest request) {
        return shard.ask(() -> {
            if (loop.hasEnded()) {
                return CompletableFuture.completedFuture(new RaftResponse.Failed(
                        ErrorCode.NOT_LEADER_OR_FOLLOWER, raft.election().epoch(), OptionalInt.empty()));
            }
            if (request instanceof RaftRequest.Vote vote && isStranger(vote)) {
                return CompletableFuture.completedFuture(new RaftResponse.Failed(
                        ErrorCode.INCONSISTENT_VOTER_SET,
                        raft.election().epoch(),
                        raft.election().leaderId()));
            }
            var answer = new CompletableFuture<RaftResponse>();
            questioners.put(tokens, answer);
            loop.offer(new RaftEvent.Asked(tokens++, request));
            return answer;
        });
    }

    /// Whether a candidate that relies on configured voters is unknown here. A node relies on them while its log is
    /// empty or has no voter set. These configurations must agree, because two voter sets could elect two leaders.
    private boolean isStranger(RaftRequest.Vote vote) {
        boolean isFromConfiguration = vote.end().offset() == 0 || !log.tellsVoters();
        return isFromConfiguration && raft.voters().voter(vote.candidate().id()).isEmpty();
    }

    private void reply(long token, RaftResponse response) {
        CompletableFuture<RaftResponse> questioner = questioners.remove(token);
        if (questioner != null) {
            questioner.complete(response);
        }
    }

    // --- effects

    private void carryOut(RaftEffect effect) {
        switch (effect) {
            case RaftEffect.Persist _, RaftEffect.Flush _ ->
                throw new IllegalStateException("RaftDriver executes Persist and Flush effects");
            case RaftEffect.Send(int node, RaftRequest request) -> send(node, request);
            case RaftEffect.Reply(long token, RaftResponse response) -> reply(token, response);
            case RaftEffect.ReplyRecords(long token, int epoch, long offset, long highWatermark) ->
                reply(
                        token,
                        new RaftResponse.Fetched(
                                epoch, raft.election().leaderId(), highWatermark, log.read(offset, MAX_BYTES)));
            case RaftEffect.ReplySnapshot(long token, int epoch, LogPosition snapshot, long position) ->
                replySnapshot(token, epoch, snapshot, position);
            case RaftEffect.Committed(long offset) -> {
                registrationCheck.compare(raft.votersAt(offset));
                listener.committed(offset);
            }
            case RaftEffect.Leader(int epoch, OptionalInt leaderId) -> {
                leader = leaderId.isPresent() ? voter(leaderId.getAsInt()) : Optional.empty();
                listener.leaderChanged(epoch, leaderId);
            }
            case RaftEffect.VotersChanged(long token, ErrorCode error, String message) ->
                Optional.ofNullable(changes.remove(token))
                        .ifPresent(outcome -> outcome.complete(new VotersChanged(error, message)));
        }
    }

    /// Sends a voter's changed endpoints to the leader; empty if there is no leader, or this replica has stopped.
    private Optional<CompletionStage<?>> tellLeader(Voter moved) {
        if (leader.isEmpty() || loop.hasEnded()) {
            return Optional.empty();
        }
        return Optional.of(
                raft.leadership().isPresent()
                        ? change(new VoterChange.Update(moved))
                        : peers.ask(
                                shard,
                                leader.get(),
                                questions.update(raft.election().epoch(), moved)));
    }

    private void replySnapshot(long token, int epoch, LogPosition snapshot, long position) {
        OptionalInt leaderId = raft.election().leaderId();
        background
                .submit(shard, () -> log.snapshots().read(snapshot, position, MAX_BYTES))
                .whenComplete((part, error) -> reply(
                        token,
                        error == null
                                ? new RaftResponse.SnapshotPart(
                                        epoch,
                                        leaderId,
                                        snapshot,
                                        part.size(),
                                        position,
                                        new BufferRecords(part.bytes()))
                                : new RaftResponse.Failed(ErrorCode.SNAPSHOT_NOT_FOUND, epoch, leaderId)));
    }

    private void send(int node, RaftRequest request) {
        // A node with an empty log contacts only the configured voters, which reject it if it is not a voter.
        if (standing() != Standing.NO_QUORUM || log.end().offset() == 0) {
            discovery.postpone();
        }
        discovery.ask(this::otherNodes, loop::offer);
        Optional<Peer> peer = voter(node);
        if (peer.isEmpty()) {
            shard.schedule(1, () -> loop.offer(new RaftEvent.Unanswered(node, request)));
            return;
        }
        ask(peer.get(), request, questions.of(node, request));
    }

    private List<Peer> otherNodes() {
        return Stream.concat(voters().stream(), contacts.get().stream())
                .filter(node -> node.id() != self.id())
                .distinct()
                .toList();
    }

    private <R extends Message> void ask(
            Peer peer, RaftRequest request, RaftRequestMapper.OutboundRequest<R> question) {
        peers.ask(shard, peer, question.request()).thenApply(question.meaning()).whenComplete((answer, error) -> {
            if (error == null) {
                loop.offer(new RaftEvent.Answered(peer.id(), request, answer), bytes(answer));
                if (answer.leaderId().equals(OptionalInt.of(self.id()))
                        && raft.leadership().isEmpty()) {
                    voter(self.id()).ifPresent(this::lookForNamesake);
                }
                return;
            }
            if (error instanceof CompletionException && error.getCause() instanceof RefusedByPeerException e) {
                refusedBy(peer, e.error());
            }
            loop.offer(new RaftEvent.Unanswered(peer.id(), request));
        });
    }

    /// Probes this node's own address when others name it as leader although it is not. Either its previous process
    /// was the leader, or another node has the same id and responds at that address.
    private void lookForNamesake(Peer place) {
        var question = new RaftRequest.Vote(raft.election().epoch(), self, self, log.end(), true);
        peers.ask(shard, place, questions.vote(question).request()).thenAccept(answer -> {
            boolean isOther = answer.topics().stream()
                    .flatMap(topic -> topic.partitions().stream())
                    .anyMatch(voted -> voted.errorCode() == ErrorCode.INVALID_VOTER_KEY.code());
            if (isOther) {
                loop.fail(new RefusedByQuorumException(
                        "the leader at %s:%s has node.id = %s already; give this one another id, or stop that one"
                                .formatted(place.host(), place.port(), self.id())));
            }
        });
    }

    /// Returns the response's buffer, which must be retained until its event has been processed.
    private static ByteBuf bytes(RaftResponse answer) {
        Records records = switch (answer) {
            case RaftResponse.Fetched fetched -> fetched.records();
            case RaftResponse.SnapshotPart part -> part.bytes();
            case RaftResponse.Failed _,
                    RaftResponse.Voted _,
                    RaftResponse.Noted _,
                    RaftResponse.Diverged _,
                    RaftResponse.SnapshotFirst _ -> BufferRecords.EMPTY;
        };
        return ((BufferRecords) records).buffer();
    }

    private void refusedBy(Peer peer, ErrorCode error) {
        refusals.refused(peer, error, raft.voters().majority())
                .filter(_ -> raft.election().leaderId().isEmpty())
                .ifPresent(reason -> loop.fail(new RefusedByQuorumException(reason)));
    }

    /// Returns the voters with their addresses, sorted by id. Must be called on the controller's shard.
    public List<Peer> voters() {
        return raft.voters().ids().stream()
                .sorted()
                .flatMap(id -> voter(id).stream())
                .toList();
    }
}
