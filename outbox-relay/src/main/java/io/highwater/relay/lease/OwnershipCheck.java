package io.highwater.relay.lease;

import io.highwater.relay.source.BlockedComponent;
import io.highwater.relay.source.WaitReason;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Decides whether a relay may use a source name, given the [Claim] in the cluster. Performs no I/O.
///
/// A claim for the same database with another server start time either predates a restart or comes from a running copy
/// of the server. The former expires. The latter is renewed and then becomes permanent, so its relay can pause without
/// losing the name.
///
/// Thread-safety: none; owned by the source's loop.
public final class OwnershipCheck {
    private static final Duration LATEST_HEARTBEAT = Duration.ofSeconds(10);

    /// Grace period in which a relay whose server has stopped can still finish a batch.
    private static final Duration LAST_BATCH = Duration.ofSeconds(3);

    private final Duration silence;
    private @Nullable Doubt doubt;

    /// @param since when the conflict was first seen, by the later clock; kept across a restart of either server
    private record Doubt(SourceIdentity holder, SourceIdentity wanted, Instant since) {}

    /// @param heartbeatInterval how often an idle relay stores its offset
    public OwnershipCheck(Duration heartbeatInterval) {
        silence = heartbeatInterval.plus(LATEST_HEARTBEAT);
    }

    /// Returns the reason to wait, or empty if the relay may use the name.
    ///
    /// @param wanted the identity for which this relay holds the lease
    /// @param previous the identity in this relay's offset file, which lets it follow its database to another
    ///     server
    public Optional<WaitReason> objection(
            Claim claim, SourceIdentity wanted, Optional<SourceIdentity> previous, Instant now) {
        if (claim.owner().equals(wanted) || previous.equals(Optional.of(claim.owner()))) {
            return Optional.empty();
        }
        if (!claim.owner().hasDataOf(wanted)) {
            return conflict("%s, but this relay reads %s".formatted(describe(claim.owner()), describe(wanted)));
        }
        var since = doubt != null
                        && (doubt.holder().equals(claim.owner())
                                || doubt.wanted().equals(wanted))
                ? doubt.since()
                : Collections.max(List.of(claim.at(), now));
        doubt = new Doubt(claim.owner(), wanted, since);
        if (claim.at().isAfter(since.plus(LAST_BATCH))) {
            return conflict("a copy of this server, or to its original");
        }
        return claim.at().plus(silence).isAfter(now)
                ? Optional.of(new WaitReason(
                        BlockedComponent.STANDBY, "another relay has just used the source's name, and may still run"))
                : Optional.empty();
    }

    private static Optional<WaitReason> conflict(String holder) {
        return Optional.of(new WaitReason(
                BlockedComponent.CONFLICT,
                ("in this cluster the source's name belongs to %s; give the source another name,"
                                + " or stop the other relay and take the name over with the action resnapshot")
                        .formatted(holder)));
    }

    private static String describe(SourceIdentity owner) {
        return "database %s (slot %s, server %s)".formatted(owner.database(), owner.slot(), owner.server());
    }
}
