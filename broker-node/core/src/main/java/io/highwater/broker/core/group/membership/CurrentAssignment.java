package io.highwater.broker.core.group.membership;

import java.util.Collections;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The epoch and the assignment of one member, while it reconciles with the target assignment. Immutable.
///
/// ```
///              the target removes units
///   ┌────────┐ ───────────────────────────────▶ ┌───────────┐
///   │ STABLE │ ◀─────────────────────────────── │ UNREVOKED │  keeps its epoch
///   └────────┘   revoked, and no unit is awaited└───────────┘
///     │    ▲                                       │     ▲
///     │    │ all units are released        revoked │     │ the target removes units
///     │    │                                       ▼     │
///     │    └─────────────────────────────────── ┌────────────┐
///     └───────────────────────────────────────▶ │ UNRELEASED │  has the target's epoch
///       another member still holds a new unit   └────────────┘
/// ```
///
/// @param <U> the unit of assignment, such as a partition
/// @param previousEpoch the member's epoch before the last update was sent to it, in case that response is lost
/// @param assigned the units that the member may use, each with the epoch in which it was assigned (KIP-1251)
/// @param revoking the units that the member must revoke but may still use, each with its assignment epoch
public record CurrentAssignment<U extends Comparable<U>>(
        int epoch, int previousEpoch, State state, SortedMap<U, Integer> assigned, SortedMap<U, Integer> revoking) {
    /// The epoch with which a member joins.
    public static final int JOIN = 0;

    /// The epoch with which a member leaves.
    public static final int LEAVE = -1;

    /// The epoch with which a static member leaves temporarily, and which it keeps until it returns.
    public static final int AWAY = -2;

    /// The reconciliation state; see the diagram on [CurrentAssignment].
    public enum State {
        STABLE(0),
        UNREVOKED(1),
        UNRELEASED(2);

        private final byte code;

        State(int code) {
            this.code = (byte) code;
        }

        /// Returns the state's code in the coordinator's records.
        public byte code() {
            return code;
        }

        /// Decodes a state. An unknown code maps to [#UNRELEASED], which the member's next heartbeat corrects.
        public static State of(byte code) {
            return Stream.of(values())
                    .filter(state -> state.code == code)
                    .findFirst()
                    .orElse(UNRELEASED);
        }
    }

    public CurrentAssignment {
        assigned = copy(assigned);
        revoking = copy(revoking);
    }

    /// Returns the empty assignment of a member that has just joined.
    public static <U extends Comparable<U>> CurrentAssignment<U> none() {
        return new CurrentAssignment<U>(JOIN, JOIN, State.STABLE, new TreeMap<>(), new TreeMap<>());
    }

    /// Whether the member has fully reconciled with the target assignment of this epoch.
    public boolean hasReached(int targetEpoch) {
        return state == State.STABLE && epoch == targetEpoch;
    }

    /// Returns the units that are assigned or being revoked, which no other member may receive.
    public Stream<U> held() {
        return Stream.concat(assigned.keySet().stream(), revoking.keySet().stream());
    }

    /// Whether the member holds the unit, and was assigned it in `sinceEpoch` or earlier.
    public boolean holdsSince(U unit, int sinceEpoch) {
        var got = assigned.getOrDefault(unit, revoking.get(unit));
        return got != null && got <= sinceEpoch;
    }

    /// Whether a heartbeat has the previous epoch only because the member missed a response.
    boolean hasMissedAnswer(ReportedAssignment<U> claim) {
        var owned = claim.owned();
        return claim.epoch() == previousEpoch
                && owned != null
                && owned.stream().allMatch(unit -> holdsSince(unit, Integer.MAX_VALUE));
    }

    /// Returns the next reconciliation step. A member revokes before its epoch advances, and gets only free units.
    CurrentAssignment<U> toward(int targetEpoch, Set<U> target, Predicate<U> isFree, ReportedAssignment<U> claim) {
        if (claim.mayOwnAny(revoking.keySet())) {
            return this;
        }
        var kept = new TreeMap<U, Integer>();
        var lost = new TreeMap<U, Integer>();
        assigned.forEach((unit, since) -> (target.contains(unit) ? kept : lost).put(unit, since));
        if (claim.mayOwnAny(lost.keySet())) {
            return new CurrentAssignment<>(epoch, claim.epoch(), State.UNREVOKED, kept, lost);
        }
        for (var unit : target) {
            if (revoking.containsKey(unit) || isFree.test(unit)) {
                kept.putIfAbsent(unit, targetEpoch);
            }
        }
        var next = kept.size() == target.size() ? State.STABLE : State.UNRELEASED;
        var isSame = epoch == targetEpoch && next == state && kept.equals(assigned);
        return isSame ? this : new CurrentAssignment<>(targetEpoch, claim.epoch(), next, kept, new TreeMap<>());
    }

    /// Returns the state of a static member that has shut down. Its assignment is kept, but its old epochs are
    /// invalid.
    CurrentAssignment<U> suspended(int newEpoch) {
        var kept = new TreeMap<>(assigned);
        kept.replaceAll((_, _) -> JOIN);
        return new CurrentAssignment<>(newEpoch, JOIN, state, kept, new TreeMap<>());
    }

    private static <U extends Comparable<U>> SortedMap<U, Integer> copy(SortedMap<U, Integer> units) {
        return units.isEmpty() ? Collections.emptySortedMap() : new FrozenEpochs<>(units);
    }
}
