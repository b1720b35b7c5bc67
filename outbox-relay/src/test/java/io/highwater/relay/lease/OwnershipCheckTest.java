package io.highwater.relay.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.relay.source.BlockedComponent;
import io.highwater.relay.source.WaitReason;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class OwnershipCheckTest {
    private static final SourceIdentity BEFORE = new SourceIdentity("server", "1", "slot", "loans");
    private static final SourceIdentity RESTARTED = new SourceIdentity("server", "2", "slot", "loans");

    private final OwnershipCheck ownership = new OwnershipCheck(Duration.ofSeconds(5));

    @Test
    void aStandbyFollowsARestartOnceTheClaimIsSilent() {
        assertThat(ask(BEFORE, 100, RESTARTED, 101)).contains(BlockedComponent.STANDBY);
        assertThat(ask(BEFORE, 100, RESTARTED, 115)).isEmpty();
    }

    @Test
    void aCopyStaysRefusedWhileTheOwnerPauses() {
        assertThat(ask(BEFORE, 100, RESTARTED, 101)).contains(BlockedComponent.STANDBY);
        assertThat(ask(BEFORE, 105, RESTARTED, 106)).contains(BlockedComponent.CONFLICT);
        assertThat(ask(BEFORE, 105, RESTARTED, 9_000)).contains(BlockedComponent.CONFLICT);
        assertThat(ask(BEFORE, 105, new SourceIdentity("server", "3", "slot", "loans"), 9_000))
                .contains(BlockedComponent.CONFLICT);
    }

    @Test
    void aLastBatchAfterAnIdleTimeIsNoCopy() {
        assertThat(ask(BEFORE, 100, RESTARTED, 105)).contains(BlockedComponent.STANDBY);
        assertThat(ask(BEFORE, 104, RESTARTED, 119)).isEmpty();
    }

    @Test
    void aSecondRestartIsNoCopy() {
        assertThat(ask(BEFORE, 100, RESTARTED, 101)).contains(BlockedComponent.STANDBY);
        assertThat(ask(RESTARTED, 500, new SourceIdentity("server", "3", "slot", "loans"), 515))
                .isEmpty();
    }

    @Test
    void anotherServerIsRefusedHoweverOldTheClaim() {
        assertThat(ask(BEFORE, 0, new SourceIdentity("other", "1", "slot", "loans"), 9_000))
                .contains(BlockedComponent.CONFLICT);
    }

    private Optional<BlockedComponent> ask(SourceIdentity holder, long claimedAt, SourceIdentity wanted, long now) {
        return ownership
                .objection(
                        new Claim(holder, Instant.ofEpochSecond(claimedAt)),
                        wanted,
                        Optional.empty(),
                        Instant.ofEpochSecond(now))
                .map(WaitReason::link);
    }
}
