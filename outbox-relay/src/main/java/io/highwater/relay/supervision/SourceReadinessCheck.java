package io.highwater.relay.supervision;

import io.highwater.relay.lease.SlotLease;
import io.highwater.relay.source.BlockedComponent;
import io.highwater.relay.source.KafkaClients;
import io.highwater.relay.source.RelaySettings;
import io.highwater.relay.source.Source;
import io.highwater.relay.source.SourceDatabase;
import io.highwater.relay.source.SourceNotReadyException;
import io.highwater.relay.source.WaitReason;
import java.sql.SQLException;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Checks whether an engine can start for a source, then acquires its lease and prepares its slot.
///
/// Thread-safety: none; owned by the source's loop.
final class SourceReadinessCheck {
    private static final Logger LOG = LoggerFactory.getLogger(SourceReadinessCheck.class);

    private final Source source;
    private final RelaySettings settings;
    private final SourceDatabase database;
    private @Nullable SlotLease lease;

    SourceReadinessCheck(Source source, RelaySettings settings) {
        this.source = source;
        this.settings = settings;
        this.database = new SourceDatabase(source);
    }

    /// Returns the reason to wait, or empty if an engine can start. Blocks for some seconds.
    Optional<WaitReason> prepare() {
        var finding = database.probe();
        return finding.missing()
                .or(() ->
                        KafkaClients.problem(settings).map(problem -> new WaitReason(BlockedComponent.BROKER, problem)))
                .or(this::takeLease)
                .or(() -> prepare(finding.slot()));
    }

    private Optional<WaitReason> takeLease() {
        try {
            if (lease == null || !lease.renew()) {
                lease = SlotLease.acquire(source);
            }
            return Optional.empty();
        } catch (SourceNotReadyException taken) {
            return Optional.of(taken.waitReason());
        } catch (SQLException failed) {
            return Optional.of(new WaitReason(BlockedComponent.DATABASE, database.explain(failed)));
        }
    }

    /// Returns the lease. Valid only after a successful [#prepare()].
    SlotLease lease() {
        return Objects.requireNonNull(lease, "not prepared");
    }

    void releaseLease() {
        if (lease != null) {
            lease.close();
            lease = null;
        }
    }

    private Optional<WaitReason> prepare(SourceDatabase.Slot slot) {
        if (slot == SourceDatabase.Slot.PRESENT) {
            keepSlotOnStandbys();
        }
        return slot == SourceDatabase.Slot.LOST ? dropLostSlot() : Optional.empty();
    }

    private Optional<WaitReason> dropLostSlot() {
        try {
            database.dropSlot(lease().session());
            return Optional.empty();
        } catch (SQLException failed) {
            return Optional.of(new WaitReason(
                    BlockedComponent.ENGINE,
                    "slot %s is lost and cannot be dropped: %s"
                            .formatted(source.slot(), SourceDatabase.firstLine(failed))));
        }
    }

    private void keepSlotOnStandbys() {
        try {
            database.keepSlotOnStandbys();
        } catch (SQLException failed) {
            LOG.atWarn()
                    .addKeyValue("source", source.name())
                    .addKeyValue("slot", source.slot())
                    .addKeyValue("error", SourceDatabase.firstLine(failed))
                    .log(
                            "standby servers keep no copy of the slot {}; after a failover the retained rows are sent"
                                    + " again: {}",
                            source.slot(),
                            SourceDatabase.firstLine(failed));
        }
    }
}
