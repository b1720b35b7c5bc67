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

/// One run of [Assignor#UNIFORM]:
///
/// 1. Members keep what they had and still subscribe to.
/// 2. Each free partition goes to the subscriber that has the fewest.
/// 3. Partitions move to a subscriber that has at least two fewer than their owner, until there is none.
///
/// If all members have the same subscription, no balanced assignment needs fewer moves.
final class Uniform {
    /// A move in one pool can call for one in another. The rounds end by themselves; this bounds their time.
    private static final int MAX_ROUNDS = 20;

    private static final Comparator<Seat> BY_LOAD =
            Comparator.comparingInt((Seat seat) -> seat.load).thenComparing(seat -> seat.memberId);

    /// A member gives up partitions of each of its topics, not all of one topic.
    private static final Comparator<Partition> HIGHEST_FIRST = Comparator.comparingInt(Partition::index)
            .thenComparing(Partition::topicId)
            .reversed();

    private final List<Audience> audiences;
    private final List<List<Seat>> seats = new ArrayList<>();
    private final Map<Partition, Seat> previous = new HashMap<>();
    private final Map<Partition, Seat> owners = new HashMap<>();

    private static final class Seat {
        final String memberId;
        final int audience;
        int load;

        Seat(String memberId, int audience) {
            this.memberId = memberId;
            this.audience = audience;
        }
    }

    Uniform(List<Audience> audiences) {
        this.audiences = audiences;
        for (var audience : audiences) {
            var ofAudience = new ArrayList<Seat>();
            for (var member : audience.members()) {
                var seat = new Seat(member.id(), seats.size());
                member.previous().forEach(partition -> previous.put(partition, seat));
                ofAudience.add(seat);
            }
            seats.add(ofAudience);
        }
    }

    void assign(BiConsumer<Partition, String> give) {
        // Pools with little choice come first, so that the others can make up for them.
        var pools = Pool.of(audiences).stream()
                .sorted(Comparator.comparingInt(pool -> pool.audiences().cardinality()))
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

    private void keep(Pool pool) {
        pool.partitions().forEach(partition -> {
            var seat = previous.get(partition);
            if (seat != null && pool.audiences().get(seat.audience)) {
                owners.put(partition, seat);
                seat.load++;
            }
        });
    }

    private void fill(Pool pool) {
        var subscribers = subscribers(pool);
        pool.partitions()
                .filter(partition -> !owners.containsKey(partition))
                .forEach(partition -> giveToFirst(subscribers, partition));
    }

    /// Returns whether anything has moved.
    private boolean balance(Pool pool) {
        var held = new HashMap<Seat, PriorityQueue<Partition>>();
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
            // A member that takes one has the fewest, and gives nothing in this round.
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

    private void giveToFirst(SortedSet<Seat> subscribers, Partition partition) {
        var seat = subscribers.removeFirst();
        owners.put(partition, seat);
        seat.load++;
        subscribers.add(seat);
    }

    private SortedSet<Seat> subscribers(Pool pool) {
        var subscribers = new TreeSet<>(BY_LOAD);
        pool.audiences().stream().forEach(audience -> subscribers.addAll(seats.get(audience)));
        return subscribers;
    }
}
