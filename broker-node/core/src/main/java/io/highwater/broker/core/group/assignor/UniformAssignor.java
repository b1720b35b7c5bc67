package io.highwater.broker.core.group.assignor;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/// Computes one assignment of [Assignor#UNIFORM]:
///
/// 1. Members keep their previous partitions of the topics that they still subscribe to.
/// 2. Each unassigned partition goes to the subscriber that has the fewest.
/// 3. Partitions move to subscribers that have at least two fewer than the owner, until no such move is left.
///
/// If all members have the same subscription, no balanced assignment needs fewer moves.
final class UniformAssignor {
    /// Bounds the balancing time. A move in one pool can require one in another, but the rounds do converge.
    private static final int MAX_ROUNDS = 20;

    private static final Comparator<MemberAssignment> BY_LOAD =
            Comparator.comparingInt((MemberAssignment seat) -> seat.load).thenComparing(seat -> seat.memberId);

    /// Orders by descending index, so that a member loses partitions of each topic rather than a whole topic.
    private static final Comparator<Partition> HIGHEST_FIRST = Comparator.comparingInt(Partition::index)
            .thenComparing(Partition::topicId)
            .reversed();

    private final List<SubscriptionGroup> subscriptionGroups;
    private final List<List<MemberAssignment>> seats = new ArrayList<>();
    private final Map<Partition, MemberAssignment> previous = new HashMap<>();
    private final Map<Partition, MemberAssignment> owners = new HashMap<>();

    private static final class MemberAssignment {
        final String memberId;
        final int subscriptionGroup;
        int load;

        MemberAssignment(String memberId, int subscriptionGroup) {
            this.memberId = memberId;
            this.subscriptionGroup = subscriptionGroup;
        }
    }

    UniformAssignor(List<SubscriptionGroup> subscriptionGroups) {
        this.subscriptionGroups = subscriptionGroups;
        for (var subscriptionGroup : subscriptionGroups) {
            var ofGroup = new ArrayList<MemberAssignment>();
            for (var member : subscriptionGroup.members()) {
                var seat = new MemberAssignment(member.id(), seats.size());
                member.previous().forEach(partition -> previous.put(partition, seat));
                ofGroup.add(seat);
            }
            seats.add(ofGroup);
        }
    }

    void assign(BiConsumer<Partition, String> give) {
        // Pools with few subscription groups come first, so that the others can compensate for them.
        var pools = TopicPool.of(subscriptionGroups).stream()
                .sorted(Comparator.comparingInt(
                        pool -> pool.subscriptionGroups().cardinality()))
                .toList();
        pools.forEach(this::keep);
        pools.forEach(this::fill);
        var hasMoved = true;
        for (var round = 0; hasMoved && round < MAX_ROUNDS; round++) {
            hasMoved = false;
            for (var pool : pools) {
                hasMoved |= balance(pool);
            }
        }
        owners.forEach((partition, seat) -> give.accept(partition, seat.memberId));
    }

    private void keep(TopicPool pool) {
        pool.partitions().forEach(partition -> {
            var seat = previous.get(partition);
            if (seat != null && pool.subscriptionGroups().get(seat.subscriptionGroup)) {
                owners.put(partition, seat);
                seat.load++;
            }
        });
    }

    private void fill(TopicPool pool) {
        var subscribers = subscribers(pool);
        pool.partitions()
                .filter(partition -> !owners.containsKey(partition))
                .forEach(partition -> giveToFirst(subscribers, partition));
    }

    /// Balances one pool, and returns whether any partition has moved.
    private boolean balance(TopicPool pool) {
        var held = new HashMap<MemberAssignment, PriorityQueue<Partition>>();
        pool.partitions()
                .forEach(partition -> held.computeIfAbsent(
                                Objects.requireNonNull(owners.get(partition)), _ -> new PriorityQueue<>(HIGHEST_FIRST))
                        .add(partition));
        var subscribers = subscribers(pool);
        var donors = new TreeSet<>(BY_LOAD);
        donors.addAll(held.keySet());
        var hasMoved = false;
        while (!donors.isEmpty() && donors.last().load - subscribers.first().load > 1) {
            var donor = donors.removeLast();
            var partitions = Objects.requireNonNull(held.get(donor));
            // The receiving member has the fewest partitions, and donates none in this round.
            donors.remove(subscribers.first());
            subscribers.remove(donor);
            giveToFirst(subscribers, partitions.remove());
            donor.load--;
            subscribers.add(donor);
            if (!partitions.isEmpty()) {
                donors.add(donor);
            }
            hasMoved = true;
        }
        return hasMoved;
    }

    private void giveToFirst(SortedSet<MemberAssignment> subscribers, Partition partition) {
        var seat = subscribers.removeFirst();
        owners.put(partition, seat);
        seat.load++;
        subscribers.add(seat);
    }

    private SortedSet<MemberAssignment> subscribers(TopicPool pool) {
        var subscribers = new TreeSet<>(BY_LOAD);
        pool.subscriptionGroups().stream()
                .forEach(subscriptionGroup -> subscribers.addAll(seats.get(subscriptionGroup)));
        return subscribers;
    }
}
