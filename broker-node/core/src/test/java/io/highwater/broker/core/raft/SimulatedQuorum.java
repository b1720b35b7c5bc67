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

/// Five nodes, three of them voters at first, in virtual time: messages are delayed, lost, doubled and
/// overtake each other, links break one way or both, processes crash and stand still, snapshots take the
/// place of the log, disks are replaced and put back, and voters come and go. The seed decides everything.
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
    /// How much longer a message is under way on machines that have no time.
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

    /// A bug to be found: votes are not written down.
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

    /// The voters according to the configuration of a node: it knows its own disk only.
    VoterSet configured(ReplicaKey self) {
        return configured.voter(self.id()).isEmpty() ? configured : configured.with(new Voter(self, List.of()));
    }

    void at(long ms, Runnable action) {
        tasks.add(new Task(Math.max(ms, nowMs), taskCount++, action));
    }

    /// Disks change without a wait for their votes. That may end the quorum, but never its safety.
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

    /// Trouble for a while, then calm: by its end there is a leader, every node has all records and every voter its
    /// vote.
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

    /// Where nothing is new, every follower asks the leader once, and waits for as long as a fetch may.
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

    /// Nothing breaks, but every message takes its time.
    ///
    /// @return how many epochs it took until one node led them all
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

    // The network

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

    // What happens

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

    /// A node comes back with an empty disk, or with its former one. One may, once the others know that disks vote.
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

    /// Whether each voter has the disk that it votes with, and all know that.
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

    /// While a voter waits for its vote, all others are needed.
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

    /// How much was committed: a run in which nothing happens proves nothing.
    long committedEnd() {
        return check.committedEnd();
    }
}
