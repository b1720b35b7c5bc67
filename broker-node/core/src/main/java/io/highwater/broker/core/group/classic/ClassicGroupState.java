package io.highwater.broker.core.group.classic;

/// The state of a classic group. Each state holds only its own data.
///
/// ```
///                first member joins                    all joined, or the join deadline passed
///    ┌───────┐ ───────────────────▶ ┌────────────────────┐ ─────────────────▶ ┌─────────────────────┐
///    │ Empty │                      │ PreparingRebalance │                    │ CompletingRebalance │
///    └───────┘ ◀─────────────────── └────────────────────┘ ◀───────────────── └─────────────────────┘
///      │   ▲     no member joined            ▲               a member joins,            │
///      │   │                                 │               leaves or times out        │ the leader's
///  del-│   │ tombstones        a member      │                                          │ assignment
///  eted│   │ not written       joins, leaves │                                          ▼ is written
///      ▼   │                   or times out  │                                     ┌────────┐
///    ┌──────┐                                └──────────────────────────────────── │ Stable │
///    │ Dead │ ── tombstones written ──▶ (removed)                                  └────────┘
///    └──────┘
/// ```
///
/// `Stable` and `CompletingRebalance` do not return to `Empty` directly when the last member leaves: they prepare a
/// rebalance, which completes without members and creates a new, empty generation.
sealed interface ClassicGroupState {
    /// Returns the state's name as clients and tools see it.
    String displayName();

    /// Whether a rebalance may start from this state.
    default boolean canRebalance() {
        return switch (this) {
            case Empty _, CompletingRebalance _, Stable _ -> true;
            case PreparingRebalance _, Dead _ -> false;
        };
    }

    /// The group has no members; it may still have offsets.
    record Empty() implements ClassicGroupState {
        @Override
        public String displayName() {
            return "Empty";
        }
    }

    /// Waiting for members to join.
    sealed interface PreparingRebalance extends ClassicGroupState {
        @Override
        default String displayName() {
            return "PreparingRebalance";
        }
    }

    /// The first rebalance of an empty group, which waits for more members and extends the delay while they join.
    ///
    /// @param grew whether a member has joined since the delay was last extended
    /// @param delayMs the length of the current delay
    /// @param remainingMs the total time by which the delay may still be extended
    record GatheringMembers(boolean grew, int delayMs, int remainingMs) implements PreparingRebalance {}

    /// A rebalance of a non-empty group, which completes as soon as all known members have rejoined.
    record AwaitingJoins() implements PreparingRebalance {}

    /// A generation exists; waiting for the leader's assignment to arrive and to be written.
    ///
    /// @param assignmentInFlight the leader's assignment has arrived and is being appended
    record CompletingRebalance(boolean assignmentInFlight) implements ClassicGroupState {
        @Override
        public String displayName() {
            return "CompletingRebalance";
        }
    }

    /// All members can get the assignment of the current generation.
    record Stable() implements ClassicGroupState {
        @Override
        public String displayName() {
            return "Stable";
        }
    }

    /// The group is being deleted and its tombstones are being written. Clients get a retriable error.
    record Dead() implements ClassicGroupState {
        @Override
        public String displayName() {
            return "Dead";
        }
    }
}
