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
    /// The timestamp of a group that is created from a record without one.
    public static final long UNKNOWN_TIME = -1;

    /// A new group must leave a tenth of its owner's usage free, so that existing groups can regain members.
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

    /// @param budget the memory budget, shared with the node's other coordinators
    /// @param blank creates the protocol-specific part of a new group, at a time in milliseconds
    public Groups(Budget budget, Effects effects, BiFunction<Group, Long, GroupKind> blank) {
        this.budget = budget;
        this.effects = effects;
        this.blank = blank;
    }

    public Optional<Group> find(String groupId) {
        return Optional.ofNullable(byId.get(groupId));
    }

    /// Returns the protocol-specific part of a group, if the group exists and has this type.
    public <K extends GroupKind> Optional<K> find(String groupId, Class<K> kind) {
        return find(groupId).flatMap(group -> group.as(kind));
    }

    public Group findOrCreate(String groupId, long nowMs) {
        return byId.computeIfAbsent(groupId, id -> {
            changed.add(id);
            return new Group(id, effects, group -> blank.apply(group, nowMs), group -> changed.add(group.id()));
        });
    }

    /// Whether the owner's budget admits these additional bytes, plus the group itself if it is new.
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

    /// Removes a group that was created for a request and then not needed.
    public void removeIfUnused(Group group) {
        if (group.isUnused()) {
            remove(group.id());
        }
    }

    /// Replays the tombstone of a group's type. Offsets have their own tombstones, and survive a change of type.
    public void replayEnd(String groupId, Class<? extends GroupKind> kind) {
        find(groupId).filter(group -> kind.isInstance(group.kind())).ifPresent(group -> {
            group.restore(blank.apply(group, UNKNOWN_TIME));
            removeIfUnused(group);
        });
    }

    /// Applies an offset whose record is in the log.
    ///
    /// @param producerId the producer id of the record's transaction; negative if it is not transactional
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

    /// Returns a copy of all groups, so that groups can be removed during iteration.
    public Collection<Group> all() {
        return List.copyOf(byId.values());
    }

    /// Removes all groups, and fails each request that waits for a record with the error.
    public void clear(ErrorCode error, long nowMs) {
        all().forEach(group -> group.log().abandon(error, nowMs));
        changed.addAll(byId.keySet());
        byId.clear();
        byTransaction.clear();
    }
}
