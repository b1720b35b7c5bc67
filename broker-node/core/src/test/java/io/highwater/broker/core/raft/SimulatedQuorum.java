package io.highwater.broker.core.raft;

import io.highwater.broker.protocol.Uuid;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;

/// Five nodes, initially three of them voters, in virtual time. Messages are delayed, lost, duplicated and reordered,
/// links fail in one or both directions, processes crash and pause, snapshots replace the log, disks are replaced and
/// restored, and voters are added and removed. A run is deterministic for its seed.
final class SimulatedQuorum {
    private static final int NODES = 5;
    private static final int VOTERS = 3;
    private static final long ANSWER_TIMEOUT_MS = 1_000;

    private final Random random;
    private final RaftSettings settings;
    private final SafetyCheck check = new SafetyCheck();
    private final PriorityQueue<Task> tasks = new PriorityQueue<>();
    private final Map<Integer, SimulatedNode> nodes = new HashMap<>();
    private final Map<Long, Question> questions = new HashMap<>();
    private final Set<Link> broken = new HashSet<>();
    private final VoterSet configured;
    private int disksChanged;
    private long nowMs;
    private long taskCount;
    private long tokenCount;
    private long valueCount;
    private long sentCount;
    /// Additional message latency that simulates overloaded machines.
    private int slownessMs;
    private boolean isCalm;
    private boolean forgetsVotes;
    private boolean isReckless;

    private record Task(long atMs, long number, Runnable action) implements Comparable<Task> {
        @Override
        public int compareTo(Task other) {
            int byTime = Long.compare(atMs, other.atMs);
            return byTime != 0 ? byTime : Long.compare(number, other.number);
        }
    }

    private record Link(int from, int to) {}

    private record Question(SimulatedNode from, int incarnation, int to, RaftRequest request) {}

    SimulatedQuorum(long seed, RaftSettings settings) {
        this.random = new Random(seed);
        this.settings = settings;
        List<ReplicaKey> keys = IntStream.rangeClosed(1, NODES)
                .mapToObj(id -> new ReplicaKey(id, new Uuid(7, id)))
                .toList();
        configured = VoterSet.of(keys.stream()
                .limit(VOTERS)
                .map(key -> new Voter(new ReplicaKey(key.id(), Uuid.ZERO), List.of()))
                .toList());
        for (ReplicaKey key : keys) {
            nodes.put(key.id(), new SimulatedNode(key, this, random));
        }
    }

    long nowMs() {
        return nowMs;
    }

    RaftSettings settings() {
        return settings;
    }

    /// Injects a bug that the safety check must detect: votes are not persisted.
    SimulatedQuorum forgettingVotes() {
        forgetsVotes = true;
        return this;
    }

    boolean forgetsVotes() {
        return forgetsVotes;
    }

    SafetyCheck check() {
        return check;
    }

    /// Returns the voter set in a node's configuration, which has only that node's directory id.
    VoterSet configured(ReplicaKey self) {
        return configured.voter(self.id()).isEmpty() ? configured : configured.with(new Voter(self, List.of()));
    }

    void at(long ms, Runnable action) {
        tasks.add(new Task(Math.max(ms, nowMs), taskCount++, action));
    }

    /// Replaces disks without waiting for voters to recover. The quorum may lose availability, never safety.
    void runRecklessly(long troubleMs) {
        isReckless = true;
        runInTrouble(troubleMs);
    }

    private void runInTrouble(long troubleMs) {
        nodes.values().forEach(SimulatedNode::start);
        write();
        make(this::trouble, 400);
        make(this::changeVoters, 3_000);
        make(this::takeSnapshot, 2_000);
        make(this::changeDisk, isReckless ? 700 : 2_000);
        runUntil(troubleMs);
    }

    /// Runs with faults, then without. Finally there must be a leader, every node must have all records, and every
    /// voter must be able to vote.
    void run(long troubleMs, long calmMs) {
        runInTrouble(troubleMs);
        isCalm = true;
        broken.clear();
        nodes.values().stream().filter(node -> !node.isUp()).forEach(SimulatedNode::start);
        runUntil(troubleMs + calmMs);
        requireAgreement();
        SafetyCheck.require(isWhole(), "a voter has not got its vote back: %s", check.committedVoters());
        requireSilence(3_000);
    }

    /// Asserts that an idle quorum sends about one long-polling fetch per follower and maximum fetch wait.
    private void requireSilence(long withinMs) {
        long before = sentCount;
        runUntil(nowMs + withinMs);
        long usual = NODES * withinMs / settings.fetchMaxWaitMs();
        SafetyCheck.require(
                sentCount - before <= 2 * usual,
                "%s questions in a calm time that takes some %s",
                sentCount - before,
                usual);
    }

    /// Runs without faults, but with the given latency for every message.
    ///
    /// @return the number of epochs until all nodes had the same leader
    int findLeader(int messageMs, long withinMs) {
        isCalm = true;
        slownessMs = messageMs;
        nodes.values().forEach(SimulatedNode::start);
        runUntil(withinMs);
        requireAgreement();
        return nodes.values().stream()
                .mapToInt(node -> node.raft().election().epoch())
                .max()
                .orElseThrow();
    }

    private void runUntil(long endMs) {
        long sameTime = 0;
        while (!tasks.isEmpty() && tasks.peek().atMs() <= endMs) {
            Task task = tasks.remove();
            sameTime = task.atMs() == nowMs ? sameTime + 1 : 0;
            SafetyCheck.require(sameTime < 10_000, "the quorum is busy without any time passing at %s", nowMs);
            nowMs = task.atMs();
            task.action().run();
        }
        nowMs = endMs;
    }

    private void requireAgreement() {
        Optional<SimulatedNode> leader = nodes.values().stream()
                .filter(node -> node.raft().leadership().isPresent())
                .max((a, b) -> Integer.compare(
                        a.raft().election().epoch(), b.raft().election().epoch()));
        SafetyCheck.require(leader.isPresent(), "nobody leads after a calm time");
        long end = leader.orElseThrow().log.end().offset();
        for (SimulatedNode node : nodes.values()) {
            SafetyCheck.require(
                    node.raft().highWatermark() == end,
                    "node %s knows %s as committed, the leader %s ends at %s",
                    node.key(),
                    node.raft().highWatermark(),
                    leader.orElseThrow().key(),
                    end);
        }
    }

    private void make(Runnable happening, int everyMs) {
        at(nowMs + 1 + random.nextInt(2 * everyMs), () -> {
            if (!isCalm) {
                happening.run();
                make(happening, everyMs);
            }
        });
    }

    // Network

    void send(SimulatedNode from, int to, RaftRequest request) {
        var question = new Question(from, from.incarnation(), to, request);
        sentCount++;
        deliver(question);
        if (!isCalm && random.nextInt(20) == 0) {
            deliver(question);
        }
    }

    private void deliver(Question question) {
        SimulatedNode to = node(question.to());
        if (isLost(question.from().key().id(), question.to())) {
            unanswered(question, ANSWER_TIMEOUT_MS);
            return;
        }
        at(nowMs + delayMs(), () -> {
            if (!to.isUp()) {
                unanswered(question, 1);
                return;
            }
            long token = tokenCount++;
            questions.put(token, question);
            to.deliver(new RaftEvent.Asked(token, question.request()), to.incarnation());
        });
    }

    void reply(SimulatedNode from, long token, RaftResponse response) {
        Question question = questions.remove(token);
        if (question == null) {
            throw new AssertionError("answered twice, or an unknown question");
        }
        if (isLost(from.key().id(), question.from().key().id())) {
            unanswered(question, ANSWER_TIMEOUT_MS);
            return;
        }
        at(
                nowMs + delayMs(),
                () -> question.from()
                        .deliver(
                                new RaftEvent.Answered(question.to(), question.request(), response),
                                question.incarnation()));
    }

    private void unanswered(Question question, long afterMs) {
        at(
                nowMs + afterMs,
                () -> question.from()
                        .deliver(new RaftEvent.Unanswered(question.to(), question.request()), question.incarnation()));
    }

    private boolean isLost(int from, int to) {
        return broken.contains(new Link(from, to)) || (!isCalm && random.nextInt(50) == 0);
    }

    private int delayMs() {
        int usualMs = slownessMs + 1 + random.nextInt(15);
        return !isCalm && random.nextInt(30) == 0 ? random.nextInt(2_500) : usualMs;
    }

    // Faults and other events

    private void trouble() {
        SimulatedNode node = anyNode();
        switch (random.nextInt(6)) {
            case 0, 1 -> crash(node);
            case 2 -> node.pauseUntil(nowMs + random.nextInt(4_000));
            case 3 -> cutOff(node);
            case 4 -> breakLink(new Link(node.key().id(), anyNode().key().id()));
            default -> broken.clear();
        }
    }

    private void crash(SimulatedNode node) {
        if (!node.isUp()) {
            return;
        }
        node.crash();
        for (SimulatedNode other : nodes.values()) {
            int incarnation = other.incarnation();
            at(
                    nowMs + delayMs(),
                    () -> other.deliver(new RaftEvent.Disconnected(node.key().id()), incarnation));
        }
        at(nowMs + 10 + random.nextInt(3_000), () -> {
            if (!node.isUp()) {
                node.start();
            }
        });
    }

    private void cutOff(SimulatedNode node) {
        for (SimulatedNode other : nodes.values()) {
            breakLink(new Link(node.key().id(), other.key().id()));
            breakLink(new Link(other.key().id(), node.key().id()));
        }
    }

    private void breakLink(Link link) {
        broken.add(link);
        at(nowMs + random.nextInt(5_000), () -> broken.remove(link));
    }

    private void write() {
        SimulatedNode node = anyNode();
        if (node.isRunning()) {
            node.raft().leadership().ifPresent(leadership -> {
                node.log.append(leadership.epoch(), valueCount++);
                node.deliver(new RaftEvent.Appended(), node.incarnation());
            });
        }
        at(nowMs + 1 + random.nextInt(40), () -> {
            if (!isCalm) {
                write();
            }
        });
    }

    /// Gives a node an empty disk or its previous one, once all nodes have the voters' directory ids.
    private void changeDisk() {
        SimulatedNode node = anyNode();
        boolean isSafe = isReckless
                ? nodes.values().stream().allMatch(SimulatedNode::remembersDisks)
                : isWhole() && node.raft().voters().size() >= VOTERS;
        if (isSafe) {
            crash(node);
            node.changeDisk(new Uuid(8, ++disksChanged), random.nextInt(3) == 0);
            if (random.nextBoolean()) {
                node.start();
            }
        }
    }

    /// Returns whether each voter's directory id is in the committed voter set, and all nodes have that set.
    private boolean isWhole() {
        return check.committedVoters()
                .filter(this::haveTheirDisks)
                .filter(voters -> nodes.values().stream().allMatch(other -> other.knows(voters)))
                .isPresent();
    }

    private boolean haveTheirDisks(VoterSet voters) {
        return voters.voters().stream()
                .map(Voter::key)
                .allMatch(key -> node(key.id()).key().matches(key));
    }

    /// Adds or removes a voter. Unless reckless, does so only if no other voter is waiting to regain its vote.
    private void changeVoters() {
        SimulatedNode subject = anyNode();
        for (SimulatedNode node : nodes.values()) {
            if (node.isRunning() && node.raft().leadership().isPresent()) {
                Optional<Voter> voter = node.raft().voters().voter(subject.key().id());
                VoterChange change = voter.<VoterChange>map(known -> new VoterChange.Remove(known.key()))
                        .orElseGet(() -> new VoterChange.Add(
                                new Voter(subject.key(), List.of(new Voter.Endpoint("CONTROLLER", "host", 9093)))));
                if (!isReckless
                        && !haveTheirDisks(
                                node.raft().voters().without(subject.key().id()))) {
                    return;
                }
                node.deliver(new RaftEvent.ChangeVoters(tokenCount++, change), node.incarnation());
            }
        }
    }

    private void takeSnapshot() {
        SimulatedNode node = anyNode();
        if (node.isRunning() && node.raft().highWatermark() > node.log.startOffset()) {
            long offset = node.raft().highWatermark();
            node.log.takeSnapshot(offset, node.raft().votersAt(offset));
        }
    }

    private SimulatedNode anyNode() {
        return node(1 + random.nextInt(NODES));
    }

    private SimulatedNode node(int id) {
        SimulatedNode node = nodes.get(id);
        if (node == null) {
            throw new AssertionError("no node " + id);
        }
        return node;
    }

    int disksChanged() {
        return disksChanged;
    }

    /// Returns the committed end offset, so that a test can check that the run made progress.
    long committedEnd() {
        return check.committedEnd();
    }
}
