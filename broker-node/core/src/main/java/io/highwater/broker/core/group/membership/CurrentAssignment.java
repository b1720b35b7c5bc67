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
///              the target takes something away
///   ┌────────┐ ───────────────────────────────▶ ┌───────────┐
///   │ STABLE │ ◀─────────────────────────────── │ UNREVOKED │  keeps its epoch
///   └────────┘   it has let go, nothing is owed └───────────┘
///     │    ▲                                       │     ▲
///     │    │ all is free             it has let go │     │ the target takes something away
///     │    │                                       ▼     │
///     │    └─────────────────────────────────── ┌────────────┐
///     └───────────────────────────────────────▶ │ UNRELEASED │  has the target's epoch
///       another member still holds what it gets └────────────┘
/// ```
///
/// @param <U>           what is assigned
/// @param previousEpoch the epoch that the member had when it was last told something, in case that answer is lost
/// @param assigned      what it may use, each with the epoch at which it got that (KIP-1251)
/// @param revoking      what it must give up and may still use, likewise
public record CurrentAssignment<U extends Comparable<U>>(
        int epoch, int previousEpoch, State state, SortedMap<U, Integer> assigned, SortedMap<U, Integer> revoking) {
    /// The epoch with which a member joins.
    public static final int JOIN = 0;

    /// The epoch with which a member leaves.
    public static final int LEAVE = -1;

    /// The epoch with which a static member leaves for a while, and that it has until it returns.
    public static final int AWAY = -2;

    /// See the diagram.
    public enum State {
        STABLE(0),
        UNREVOKED(1),
        UNRELEASED(2);

        private final byte code;

        State(int code) {
            this.code = (byte) code;
        }

        /// Its number in the records.
        public byte code() {
            return code;
        }

        /// A number of a later version counts as [#UNRELEASED]: the member's next heartbeat finds its true state.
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

    /// Of a member that has just come.
    public static <U extends Comparable<U>> CurrentAssignment<U> none() {
        return new CurrentAssignment<U>(JOIN, JOIN, State.STABLE, new TreeMap<>(), new TreeMap<>());
    }

    /// Whether the member has all of the target with this epoch, and nothing else.
    public boolean hasReached(int targetEpoch) {
        return state == State.STABLE && epoch == targetEpoch;
    }

    /// What no other member may get.
    public Stream<U> held() {
        return Stream.concat(assigned.keySet().stream(), revoking.keySet().stream());
    }

    /// Whether it holds something, and has done so since an epoch or longer.
    public boolean holdsSince(U unit, int sinceEpoch) {
        var got = assigned.getOrDefault(unit, revoking.get(unit));
        return got != null && got <= sinceEpoch;
    }

    /// Whether a heartbeat comes from a member that has only missed an answer.
    boolean hasMissedAnswer(ReportedAssignment<U> claim) {
        var owned = claim.owned();
        return claim.epoch() == previousEpoch
                && owned != null
                && owned.stream().allMatch(unit -> holdsSince(unit, Integer.MAX_VALUE));
    }

    /// The next step. A member gives up before its epoch advances, and gets only what is free.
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

    /// Of a static member whose process has ended. It keeps its assignment, but no epoch of that process is valid.
    CurrentAssignment<U> suspended(int newEpoch) {
        var kept = new TreeMap<>(assigned);
        kept.replaceAll((_, _) -> JOIN);
        return new CurrentAssignment<>(newEpoch, JOIN, state, kept, new TreeMap<>());
    }

    private static <U extends Comparable<U>> SortedMap<U, Integer> copy(SortedMap<U, Integer> units) {
        return units.isEmpty() ? Collections.emptySortedMap() : new FrozenEpochs<>(units);
    }
}
