package io.highwater.relay.supervision;

import io.highwater.relay.source.Clients;
import io.highwater.relay.source.Link;
import io.highwater.relay.source.Obstacle;
import io.highwater.relay.source.RelaySettings;
import io.highwater.relay.source.Source;
import io.highwater.relay.source.SourceDatabase;
import java.sql.SQLException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Finds out whether an engine could work for a source, and prepares its slot.
///
/// Thread-safety: none; owned by the source's loop.
final class Readiness {
    private static final Logger LOG = LoggerFactory.getLogger(Readiness.class);

    private final Source source;
    private final RelaySettings settings;
    private final SourceDatabase database;

    Readiness(Source source, RelaySettings settings) {
        this.source = source;
        this.settings = settings;
        this.database = new SourceDatabase(source);
    }

    /// Empty if an engine can start. Blocks for some seconds.
    Optional<Obstacle> prepare() {
        var finding = database.probe();
        return finding.missing()
                .or(() -> Clients.problem(settings).map(problem -> new Obstacle(Link.BROKER, problem)))
                .or(() -> prepare(finding.slot()));
    }

    private Optional<Obstacle> prepare(SourceDatabase.Slot slot) {
        if (slot == SourceDatabase.Slot.PRESENT) {
            keepSlotOnStandbys();
        }
        return slot == SourceDatabase.Slot.LOST ? dropLostSlot() : Optional.empty();
    }

    private Optional<Obstacle> dropLostSlot() {
        try {
            database.dropSlot();
            return Optional.empty();
        } catch (SQLException failed) {
            return Optional.of(new Obstacle(
                    Link.ENGINE,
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
