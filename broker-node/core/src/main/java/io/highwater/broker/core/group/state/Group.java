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

    /// @param onChange called when [#bytes] may have changed, or when there are records to write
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

    /// Changes the group's type. The caller puts the new records next, so that they share the tombstones' batch.
    public void convert(GroupKind next) {
        if (!kind.isBlank()) {
            kind.tombstones().forEach(log::put);
        }
        restore(next);
    }

    /// Sets the group's type without writing records, as during replay.
    public void restore(GroupKind recorded) {
        kind = recorded;
        offsets.reserve(0);
        changed();
    }

    /// Returns the user to whose memory share the group is charged.
    public String owner() {
        return owner;
    }

    /// Makes the user the owner if the group has none. Called for joins and commits.
    public void adopt(String user) {
        if (owner.equals(Budget.ANONYMOUS) && !user.equals(owner)) {
            owner = user;
            changed();
        }
    }

    /// Schedules the group's size to be recomputed after the current input.
    public void changed() {
        onChange.accept(this);
    }

    /// Estimates the group's heap usage in bytes.
    long bytes() {
        return BYTES + 2L * id.length() + kind.bytes() + offsets.bytes();
    }

    /// Whether the group can be dropped from memory without losing anything.
    boolean isUnused() {
        return kind.isBlank() && !kind.isDead() && log.isIdle() && offsets.isEmpty() && !offsets.hasCommitsInFlight();
    }
}
