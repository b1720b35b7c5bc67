package io.highwater.relay.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.relay.source.Link;
import io.highwater.relay.source.Obstacle;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ArbiterTest {
    private static final Owner BEFORE = new Owner("server", "1", "slot", "loans");
    private static final Owner RESTARTED = new Owner("server", "2", "slot", "loans");

    private final Arbiter arbiter = new Arbiter(Duration.ofSeconds(5));

    @Test
    void aStandbyFollowsARestartOnceTheClaimIsSilent() {
        assertThat(ask(BEFORE, 100, RESTARTED, 101)).contains(Link.STANDBY);
        assertThat(ask(BEFORE, 100, RESTARTED, 115)).isEmpty();
    }

    @Test
    void aCopyStaysRefusedWhileTheOwnerPauses() {
        assertThat(ask(BEFORE, 100, RESTARTED, 101)).contains(Link.STANDBY);
        assertThat(ask(BEFORE, 105, RESTARTED, 106)).contains(Link.CONFLICT);
        assertThat(ask(BEFORE, 105, RESTARTED, 9_000)).contains(Link.CONFLICT);
        assertThat(ask(BEFORE, 105, new Owner("server", "3", "slot", "loans"), 9_000))
                .contains(Link.CONFLICT);
    }

    @Test
    void aLastBatchAfterAnIdleTimeIsNoCopy() {
        assertThat(ask(BEFORE, 100, RESTARTED, 105)).contains(Link.STANDBY);
        assertThat(ask(BEFORE, 104, RESTARTED, 119)).isEmpty();
    }

    @Test
    void aSecondRestartIsNoCopy() {
        assertThat(ask(BEFORE, 100, RESTARTED, 101)).contains(Link.STANDBY);
        assertThat(ask(RESTARTED, 500, new Owner("server", "3", "slot", "loans"), 515))
                .isEmpty();
    }

    @Test
    void anotherServerIsRefusedHoweverOldTheClaim() {
        assertThat(ask(BEFORE, 0, new Owner("other", "1", "slot", "loans"), 9_000))
                .contains(Link.CONFLICT);
    }

    private Optional<Link> ask(Owner holder, long claimedAt, Owner wanted, long now) {
        return arbiter.objection(
                        new Claim(holder, Instant.ofEpochSecond(claimedAt)),
                        wanted,
                        Optional.empty(),
                        Instant.ofEpochSecond(now))
                .map(Obstacle::link);
    }
}
