package io.highwater.broker.core.group;

import io.highwater.broker.core.limit.Budget;
import io.highwater.broker.protocol.TopicPartition;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// All groups of one coordinator, and the memory that they take.
final class Groups {
    private final Map<String, Group> byId = new LinkedHashMap<>();

    /// By producer id, where its open transaction has committed offsets.
    private final Map<Long, Set<Place>> byTransaction = new HashMap<>();

    private final Budget budget;

    /// What the budget counts for each group, by its id.
    private final Map<String, Charge> charges = new HashMap<>();

    private final Set<String> resized = new LinkedHashSet<>();

    private record Place(String groupId, TopicPartition partition) {}

    private record Charge(String owner, long bytes) {}

    /// @param budget shared with the other coordinators of the node
    Groups(Budget budget) {
        this.budget = budget;
    }

    Optional<Group> find(String groupId) {
        return Optional.ofNullable(byId.get(groupId));
    }

    Group findOrCreate(String groupId, long nowMs) {
        return byId.computeIfAbsent(groupId, id -> {
            resized.add(id);
            return new Group(id, nowMs, group -> resized.add(group.id()));
        });
    }

    /// Whether the group's owner has room for so many more bytes, and for the group itself if it is new.
    boolean mayGrow(Group group, long bytes) {
        return budget.admits(group.owner(), charges.containsKey(group.id()) ? bytes : bytes + group.bytes());
    }

    /// Tells the budget what has changed; after each input.
    void weigh() {
        for (var id : resized) {
            var group = byId.get(id);
            var charge = group == null ? null : new Charge(group.owner(), group.bytes());
            var before = charge == null ? charges.remove(id) : charges.put(id, charge);
            if (before != null) {
                budget.add(before.owner(), -before.bytes());
            }
            if (charge != null) {
                budget.add(charge.owner(), charge.bytes());
            }
        }
        resized.clear();
    }

    void remove(String groupId) {
        byId.remove(groupId);
        resized.add(groupId);
    }

    /// Forgets a group that was created for a request and then not needed.
    void removeIfUnused(Group group) {
        if (group.isUnused()) {
            remove(group.id());
        }
    }

    /// Takes an offset whose record is in the log.
    ///
    /// @param producerId of the transaction that the record is part of, negative for none
    void putOffset(Group group, TopicPartition partition, CommittedOffset offset, long producerId) {
        if (producerId < 0) {
            group.offsets().put(partition.topic(), partition.partition(), offset);
        } else {
            group.offsets().putPending(producerId, partition, offset);
            byTransaction
                    .computeIfAbsent(producerId, _ -> new LinkedHashSet<>())
                    .add(new Place(group.id(), partition));
        }
    }

    void endTransaction(long producerId, boolean commits) {
        for (var place : byTransaction.getOrDefault(producerId, Set.of())) {
            find(place.groupId()).ifPresent(group -> group.offsets().settle(producerId, place.partition(), commits));
        }
        byTransaction.remove(producerId);
    }

    /// A snapshot: groups may be removed while it is walked.
    Collection<Group> all() {
        return List.copyOf(byId.values());
    }

    void clear() {
        resized.addAll(byId.keySet());
        byId.clear();
        byTransaction.clear();
    }
}
