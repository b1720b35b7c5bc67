package io.highwater.relay.continuity;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/// Tests the cases that are too rare for a real database. `GapIT` covers the rest.
class StartModeTest {
    private static final OptionalLong SLOT = OptionalLong.of(100);
    private static final OptionalLong NO_SLOT = OptionalLong.empty();
    private static final Checkpoint BEFORE = new Checkpoint("p", 7, "server/1", OptionalLong.of(500));
    private static final Checkpoint NOW = BEFORE.sentBelow(OptionalLong.of(900));

    @Test
    void aPositionOfAnOlderRelayIsResumed() {
        var start = StartMode.decide(Optional.of(new SourceOffset(Map.of("lsn", 100))), NOW, SLOT, true);

        assertThat(start).isEqualTo(new StartMode.Resume(NOW.sentBelow(OptionalLong.of(0))));
    }

    @Test
    void theVersionOfTheSchemaCountsOnceAPositionHasIt() {
        var versioned = new Checkpoint("p/70", 7, "server/1", OptionalLong.of(900));
        var renamed = new Checkpoint("p/701", 7, "server/1", OptionalLong.of(900));

        assertThat(StartMode.decide(stored(BEFORE, Map.of()), versioned, SLOT, true))
                .isEqualTo(new StartMode.Resume(versioned.sentBelow(BEFORE.sentBelowXid())));
        assertThat(StartMode.decide(stored(versioned, Map.of()), renamed, SLOT, true))
                .isInstanceOf(StartMode.Backfill.class);
    }

    @Test
    void anOlderRelayFindsItsOwnDigestInThePosition() {
        var versioned = new Checkpoint("p/70", 7, "server/1", OptionalLong.of(900));

        assertThat(versioned.fields()).containsEntry("hw_publication", "p");
        assertThat(Checkpoint.in(versioned.fields())).contains(versioned);
    }

    @Test
    void aFailoverThatKeepsTheSlotIsNoGap() {
        var promoted = new Checkpoint("p", 7, "server/2", OptionalLong.of(900));

        assertThat(StartMode.decide(stored(BEFORE, Map.of()), promoted, SLOT, true))
                .isInstanceOf(StartMode.Resume.class);
    }

    @Test
    void allRowsAreInDoubtWhereTransactionIdsCannotBeCompared() {
        var promoted = new Checkpoint("p", 7, "server/2", OptionalLong.of(900));
        var restored = BEFORE.sentBelow(OptionalLong.of(400));
        var wrapped = BEFORE.sentBelow(OptionalLong.of(1L << 32));

        for (var now : new Checkpoint[] {promoted, restored, wrapped}) {
            var start = StartMode.decide(stored(BEFORE, Map.of()), now, NO_SLOT, true);
            assertThat(start.checkpoint().sentBelowXid()).hasValue(0);
        }
    }

    /// Simulates a virtual machine that is restored from a snapshot including its memory.
    @Test
    void aForkedLogIsHealedThoughTheServerSeemsToHaveRunOn() {
        var start = StartMode.decide(stored(BEFORE, Map.of()), NOW, OptionalLong.of(50), WalHistory.FORKED, true);

        assertThat(start)
                .isEqualTo(new StartMode.Backfill(NOW.sentBelow(OptionalLong.of(0)), StartMode.Gap.HISTORY_FORKED));
    }

    @Test
    void aSharedLogKeepsTheProofAcrossARestart() {
        var restarted = new Checkpoint("p", 7, "server/1/later", OptionalLong.of(900));

        assertThat(StartMode.decide(stored(BEFORE, Map.of()), restarted, SLOT, WalHistory.SHARED, true))
                .isEqualTo(new StartMode.Resume(restarted.sentBelow(BEFORE.sentBelowXid())));
    }

    @Test
    void aLogThatCannotBeSearchedIsTrustedOnlyIfTheServerRanOn() {
        var restarted = new Checkpoint("p", 7, "server/1/later", OptionalLong.of(900));
        var behind = OptionalLong.of(50);

        assertThat(StartMode.decide(stored(BEFORE, Map.of()), NOW, behind, WalHistory.UNKNOWN, true))
                .isInstanceOf(StartMode.Resume.class);
        assertThat(StartMode.decide(stored(BEFORE, Map.of()), restarted, behind, WalHistory.UNKNOWN, true))
                .isInstanceOf(StartMode.Backfill.class);
    }

    @Test
    void anInterruptedHealBeginsAgainAtTheSameRows() {
        var start = StartMode.decide(stored(BEFORE, Map.of("snapshot", "INITIAL")), NOW, SLOT, true);

        assertThat(start).isEqualTo(new StartMode.Backfill(BEFORE, StartMode.Gap.SNAPSHOT_INTERRUPTED));
    }

    @Test
    void anInterruptedResnapshotStillSendsEveryRow() {
        var everything = BEFORE.sentBelow(OptionalLong.empty());

        var start = StartMode.decide(stored(everything, Map.of("snapshot", "INITIAL")), NOW, SLOT, true);

        assertThat(start).isEqualTo(new StartMode.Snapshot(everything));
    }

    @Test
    void aSlotThatCannotBeDrainedIsGivenUp() {
        var replaced = new Checkpoint("q", 8, "server/1", OptionalLong.of(900));

        assertThat(StartMode.decide(stored(BEFORE, Map.of()), replaced, SLOT, false))
                .isInstanceOf(StartMode.Backfill.class);
    }

    @Test
    void aLookProvesNothingBeforeTheStreamHasPassedIt() {
        var checkpoints =
                new CheckpointTracker(new StartMode.Resume(BEFORE), new CatalogSnapshot("p", 800, 200, Instant.EPOCH));

        assertThat(checkpoints.at(new SourceOffset(Map.of("lsn", 199)))).isEqualTo(BEFORE);
        assertThat(checkpoints.at(new SourceOffset(Map.of("lsn", 300, "snapshot", "INITIAL"))))
                .isEqualTo(BEFORE);
        assertThat(checkpoints.completeUpTo()).isEmpty();
        assertThat(checkpoints.at(new SourceOffset(Map.of("lsn", 200))).sentBelowXid())
                .hasValue(800);
    }

    private static Optional<SourceOffset> stored(Checkpoint checkpoint, Map<String, Object> more) {
        var fields = new HashMap<>(checkpoint.fields());
        fields.put("lsn", 100L);
        fields.putAll(more);
        return Optional.of(new SourceOffset(fields));
    }
}
