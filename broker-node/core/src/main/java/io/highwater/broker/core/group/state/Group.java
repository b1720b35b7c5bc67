package io.highwater.broker.core.group.state;

import io.highwater.broker.core.limit.Budget;
import io.highwater.broker.protocol.ProducerIdAndEpoch;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/// One group: its owner, its offsets, and its members, which its [GroupKind] manages.
public final class Group {
    /// Heap overhead of a group in bytes, excluding its members, its offsets and the characters of its id.
    private static final int BYTES = 900;

    private final String id;
    private final Offsets offsets;
    private final GroupLog log;
    private final Consumer<Group> onChange;
    private GroupKind kind;
    private String owner = Budget.ANONYMOUS;

    /// @param onChange hears that [#bytes] may have changed, or that there is something to write
    Group(String id, Effects effects, Function<Group, GroupKind> firstKind, Consumer<Group> onChange) {
        this.id = id;
        this.onChange = onChange;
        this.offsets = new Offsets(id, this::changed);
        this.log = new GroupLog(
                (entries, completion) -> effects.append(entries, owner, ProducerIdAndEpoch.NONE, completion),
                this::changed);
        this.kind = firstKind.apply(this);
    }

    public String id() {
        return id;
    }

    public Offsets offsets() {
        return offsets;
    }

    public GroupLog log() {
        return log;
    }

    public GroupKind kind() {
        return kind;
    }

    /// Returns the group's [GroupKind] as the given type, or empty if the group has another type.
    public <K extends GroupKind> Optional<K> as(Class<K> type) {
        return type.isInstance(kind) ? Optional.of(type.cast(kind)) : Optional.empty();
    }

    /// Goes on as another kind. The caller puts its records next, so that they are one batch with the tombstones.
    public void convert(GroupKind next) {
        if (!kind.isBlank()) {
            kind.tombstones().forEach(log::put);
        }
        restore(next);
    }

    /// Goes on as the kind that the log names.
    public void restore(GroupKind recorded) {
        kind = recorded;
        offsets.reserve(0);
        changed();
    }

    /// The user whose share of the memory for groups it takes.
    public String owner() {
        return owner;
    }

    /// A group without a known owner goes to the first user that joins it or commits to it.
    public void adopt(String user) {
        if (owner.equals(Budget.ANONYMOUS) && !user.equals(owner)) {
            owner = user;
            changed();
        }
    }

    /// The group is weighed again after this input.
    public void changed() {
        onChange.accept(this);
    }

    /// About what it takes on the heap.
    long bytes() {
        return BYTES + 2L * id.length() + kind.bytes() + offsets.bytes();
    }

    /// True when nothing would be lost by forgetting the group.
    boolean isUnused() {
        return kind.isBlank() && !kind.isDead() && log.isIdle() && offsets.isEmpty() && !offsets.hasCommitsInFlight();
    }
}
