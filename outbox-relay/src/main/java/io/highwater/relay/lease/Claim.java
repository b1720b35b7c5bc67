package io.highwater.relay.lease;

import java.time.Instant;
import java.util.Optional;

/// Who has last stored a position under the name of a source. A name has one transactional id and one position in a
/// cluster, so two owners would fence each other for ever. Pure.
///
/// @param at when, by the clock of that relay. One that runs stores a position with every heartbeat
public record Claim(Owner owner, Instant at) {
    /// Why a relay may not use the name, with the remedy; empty if it may.
    ///
    /// @param wanted     what it holds the lease for
    /// @param previous   what it has read before, by its own file. It may follow its database to another server
    /// @param aliveSince a relay that has stored nothing since then has stopped
    public Optional<String> objectionTo(Owner wanted, Optional<Owner> previous, Instant aliveSince) {
        if (owner.equals(wanted) || previous.equals(Optional.of(owner))) {
            return Optional.empty();
        }
        if (!owner.hasDataOf(wanted)) {
            return Optional.of(
                    ("in this cluster the source's name belongs to %s, but this relay reads %s; give the source"
                        + " another name, or stop the other relay and take the name over with the action resnapshot")
                            .formatted(describe(owner), describe(wanted)));
        }
        return at.isAfter(aliveSince)
                ? Optional.of("another relay has just used the source's name; if this lasts, it reads a copy of this"
                        + " server, and one of the two sources needs another name")
                : Optional.empty();
    }

    private static String describe(Owner owner) {
        return "database %s (slot %s, server %s)".formatted(owner.database(), owner.slot(), owner.server());
    }
}
