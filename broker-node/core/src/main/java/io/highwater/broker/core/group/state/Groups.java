package io.highwater.broker.core.group.state;

import io.highwater.broker.core.limit.Budget;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.TopicPartition;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;

/// All groups of one coordinator, and their memory accounting.
public final class Groups {
    /// The time of a group that is first seen through a record without one.
    public static final long UNKNOWN_TIME = -1;

    /// A new group must leave room for this part of what its owner holds, so that older groups can get members again.
    private static final int RESERVE_DIVISOR = 10;

    private final Map<String, Group> byId = new LinkedHashMap<>();

    /// The pending offset commits of each open transaction, by producer id.
    private final Map<Long, Set<Place>> byTransaction = new HashMap<>();

    private final Budget budget;
    private final Effects effects;
    private final BiFunction<Group, Long, GroupKind> blank;

    /// The bytes charged to the memory budget for each group, by group id.
    private final Map<String, Charge> charges = new HashMap<>();

    private final Set<String> changed = new LinkedHashSet<>();

    private record Place(String groupId, TopicPartition partition) {}

    private record Charge(String owner, long bytes) {}

    /// @param budget shared with the other coordinators of the node
    /// @param blank  makes the kind of a group that has had no members yet, at a time in milliseconds
    public Groups(Budget budget, Effects effects, BiFunction<Group, Long, GroupKind> blank) {
        this.budget = budget;
        this.effects = effects;
        this.blank = blank;
    }

    public Optional<Group> find(String groupId) {
        return Optional.ofNullable(byId.get(groupId));
    }

    /// The members of a group, if it exists and is of this kind.
    public <K extends GroupKind> Optional<K> find(String groupId, Class<K> kind) {
        return find(groupId).flatMap(group -> group.as(kind));
    }

    public Group findOrCreate(String groupId, long nowMs) {
        return byId.computeIfAbsent(groupId, id -> {
            changed.add(id);
            return new Group(id, effects, group -> blank.apply(group, nowMs), group -> changed.add(group.id()));
        });
    }

    /// Whether the group's owner has room for so many more bytes, and for the group itself if it is new.
    public boolean mayGrow(Group group, long bytes) {
        return budget.admits(
                group.owner(),
                charges.containsKey(group.id())
                        ? bytes
                        : bytes + group.bytes() + budget.heldBy(group.owner()) / RESERVE_DIVISOR);
    }

    /// Updates the memory budget and flushes the queued records of changed groups. Called after each input.
    public void settle() {
        for (var id : changed) {
            var group = byId.get(id);
            if (group != null) {
                group.log().flush();
            }
            var charge = group == null ? null : new Charge(group.owner(), group.bytes());
            var before = charge == null ? charges.remove(id) : charges.put(id, charge);
            if (before != null) {
                budget.add(before.owner(), -before.bytes());
            }
            if (charge != null) {
                budget.add(charge.owner(), charge.bytes());
            }
        }
        changed.clear();
    }

    public void remove(String groupId) {
        byId.remove(groupId);
        changed.add(groupId);
    }

    /// Forgets a group that was created for a request and then not needed.
    public void removeIfUnused(Group group) {
        if (group.isUnused()) {
            remove(group.id());
        }
    }

    /// Replays the tombstone that ends a kind of group. The offsets have tombstones of their own, and stay when a
    /// group only changes its kind.
    public void replayEnd(String groupId, Class<? extends GroupKind> kind) {
        find(groupId).filter(group -> kind.isInstance(group.kind())).ifPresent(group -> {
            group.restore(blank.apply(group, UNKNOWN_TIME));
            removeIfUnused(group);
        });
    }

    /// Takes an offset whose record is in the log.
    ///
    /// @param producerId of the transaction that the record is part of, negative for none
    public void putOffset(Group group, TopicPartition partition, CommittedOffset offset, long producerId) {
        if (producerId < 0) {
            group.offsets().put(partition.topic(), partition.partition(), offset);
        } else {
            group.offsets().putPending(producerId, partition, offset);
            byTransaction
                    .computeIfAbsent(producerId, _ -> new LinkedHashSet<>())
                    .add(new Place(group.id(), partition));
        }
    }

    public void endTransaction(long producerId, boolean commits) {
        for (var place : byTransaction.getOrDefault(producerId, Set.of())) {
            find(place.groupId()).ifPresent(group -> group.offsets().settle(producerId, place.partition(), commits));
        }
        byTransaction.remove(producerId);
    }

    /// A snapshot: groups may be removed while it is walked.
    public Collection<Group> all() {
        return List.copyOf(byId.values());
    }

    /// Forgets everything. Each request that waits for a record gets the error.
    public void clear(ErrorCode error, long nowMs) {
        all().forEach(group -> group.log().abandon(error, nowMs));
        changed.addAll(byId.keySet());
        byId.clear();
        byTransaction.clear();
    }
}
