package io.highwater.broker.core.controller;

import static io.highwater.broker.core.controller.partition.LeaderRebalanceSchedule.FIRST_WAIT_MS;
import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.broker.core.controller.config.ControllerSettings;
import io.highwater.broker.core.controller.image.PartitionImage;
import io.highwater.broker.protocol.ErrorCode;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// Tests when a restarted broker regains leadership. Each of three brokers is the preferred leader of two partitions.
class LeaderRebalanceScheduleTest {
    private static final long HEARTBEAT_MS = 250;
    private static final long INTERVAL_MS = ControllerSettings.DEFAULTS.balanceIntervalMs();

    private Cluster cluster;
    private long nowMs;

    @Test
    void aBrokerLeadsSoonAfterItIsInSyncAgain() {
        start(INTERVAL_MS, Map.of());

        failAndCatchUp(1);

        assertThat(msUntilItLeads(1)).isEqualTo(FIRST_WAIT_MS);
    }

    @Test
    void aBrokerThatIsNotInSyncGetsNothing() {
        start(INTERVAL_MS, Map.of());

        fail(1);
        pass(2 * INTERVAL_MS);

        assertThat(led(1)).isZero();
    }

    @Test
    void aBrokerThatFailsAgainAndAgainWaitsLongerEachTimeAndHoldsUpNoOther() {
        start(INTERVAL_MS, Map.of());
        for (int factor : List.of(1, 2, 4)) {
            failAndCatchUp(1);
            assertThat(msUntilItLeads(1)).isEqualTo(factor * FIRST_WAIT_MS);
        }

        failAndCatchUp(1);
        failAndCatchUp(2);

        assertThat(msUntilItLeads(2)).isEqualTo(FIRST_WAIT_MS);
        assertThat(msUntilItLeads(1)).isEqualTo((8 - 1) * FIRST_WAIT_MS);
    }

    @Test
    void aFailureIsForgottenAfterAnInterval() {
        start(INTERVAL_MS, Map.of());
        failAndCatchUp(1);
        pass(FIRST_WAIT_MS + INTERVAL_MS);

        failAndCatchUp(1);

        assertThat(msUntilItLeads(1)).isEqualTo(FIRST_WAIT_MS);
    }

    @Test
    void replicasThatCatchUpOneAfterTheOtherAreNoFailure() {
        start(INTERVAL_MS, Map.of());
        fail(1);
        catchUp(preferring(1).getFirst());
        pass(FIRST_WAIT_MS);
        assertThat(led(1)).isEqualTo(1);

        catchUp(preferring(1).getLast());

        assertThat(msUntilItLeads(1)).isEqualTo(FIRST_WAIT_MS);
    }

    @Test
    void aNewControllerFinishesWhatTheLastOneWaitedFor() {
        start(INTERVAL_MS, Map.of());
        failAndCatchUp(1);

        cluster.controller.activated(cluster.image, nowMs);
        hearAll();

        assertThat(msUntilItLeads(1)).isEqualTo(FIRST_WAIT_MS);
    }

    @Test
    void anIntervalThatIsSetIsKeptTo() {
        start(60_000, Map.of("leader.imbalance.check.interval.seconds", "60"));

        failAndCatchUp(1);

        assertThat(msUntilItLeads(1)).isEqualTo(60_000);
    }

    @Test
    void withoutAutomaticBalanceNothingGoesBack() {
        start(0, Map.of());

        failAndCatchUp(1);
        pass(2 * INTERVAL_MS);

        assertThat(led(1)).isZero();
    }

    private void start(long intervalMs, Map<String, String> written) {
        cluster = new Cluster(3, new ControllerSettings(1, (short) 1, true, written, 1_500, 100, intervalMs, 100));
        cluster.create(Cluster.topic("orders", 6, 3));
        cluster.controller.activated(cluster.image, nowMs);
    }

    private void failAndCatchUp(int broker) {
        fail(broker);
        partitions().forEach(this::catchUp);
    }

    private void fail(int broker) {
        cluster.commit(cluster.controller.heartbeat(
                cluster.image, cluster.heartbeat(broker).wantFence(true), nowMs));
        hearAll();
    }

    private void catchUp(PartitionImage partition) {
        assertThat(cluster.alterIsr("orders", partition.partition(), 1, 2, 3)).isEqualTo(ErrorCode.NONE);
        hearAll();
    }

    private long msUntilItLeads(int broker) {
        long sinceMs = nowMs;
        while (led(broker) < 2 && nowMs - sinceMs <= INTERVAL_MS) {
            pass(HEARTBEAT_MS);
        }
        return nowMs - sinceMs;
    }

    private void pass(long ms) {
        long endMs = nowMs + ms;
        while (nowMs < endMs) {
            nowMs += HEARTBEAT_MS;
            hearAll();
            if (nowMs >= cluster.controller.nextDeadlineMs()) {
                cluster.commit(cluster.controller.onTime(cluster.image, nowMs));
            }
        }
    }

    private void hearAll() {
        for (int broker = 1; broker <= 3; broker++) {
            cluster.commit(cluster.controller.heartbeat(cluster.image, cluster.heartbeat(broker), nowMs));
        }
    }

    /// Returns how many of its preferred partitions the broker leads.
    private long led(int broker) {
        return preferring(broker).stream()
                .filter(partition -> partition.leader() == broker)
                .count();
    }

    private List<PartitionImage> preferring(int broker) {
        return partitions().stream()
                .filter(partition -> partition.replicas().getFirst() == broker)
                .toList();
    }

    private List<PartitionImage> partitions() {
        return cluster.topic("orders").partitions();
    }
}
