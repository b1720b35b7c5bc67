package io.highwater.broker.core.controller;

import static io.highwater.broker.core.controller.Cluster.topic;
import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.broker.core.controller.config.ControllerSettings;
import io.highwater.broker.core.controller.image.BrokerImage;
import io.highwater.broker.core.controller.image.PartitionImage;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.BrokerHeartbeatRequest;
import io.highwater.broker.protocol.message.BrokerHeartbeatResponse;
import io.highwater.broker.protocol.message.UnregisterBrokerRequest;
import org.junit.jupiter.api.Test;

/// Tests the broker lifecycle: registration, heartbeats, session expiry, shutdown and restart.
class BrokerLifeTest {
    private static final long TIMEOUT = ControllerSettings.DEFAULTS.sessionTimeoutMs();
    private static final long GRACE = ControllerSettings.DEFAULTS.disconnectGraceMs();

    private final Cluster cluster = new Cluster(3);

    BrokerLifeTest() {
        cluster.create(topic("orders", 3, 3));
        cluster.controller.activated(cluster.image, 0);
        hearAll(0);
    }

    @Test
    void aSilentBrokerIsFencedAndOthersLead() {
        hear(1, TIMEOUT / 2);
        hear(2, TIMEOUT / 2);

        onTime(TIMEOUT - 1);
        assertThat(isFenced(3)).isFalse();
        assertThat(cluster.controller.nextDeadlineMs()).isEqualTo(TIMEOUT);
        onTime(TIMEOUT);

        assertThat(isFenced(3)).isTrue();
        assertThat(cluster.topic("orders").partitions()).allSatisfy(partition -> {
            assertThat(partition.leader()).isIn(1, 2);
            assertThat(partition.isr()).containsExactlyInAnyOrder(1, 2);
            assertThat(cluster.image.offlineReplicas(partition)).containsExactly(3);
        });
    }

    @Test
    void aPunctualBrokerIsMissedSoonerThanASlowOne() {
        var now = 0L;
        for (var beat = 1; beat <= 50; beat++) {
            now += TIMEOUT / 10;
            hear(1, now);
            hear(2, now);
            if (beat % 5 == 0) {
                hear(3, now);
            }
        }
        hear(1, now + TIMEOUT / 2 - 1);

        onTime(now + TIMEOUT / 2);
        assertThat(isFenced(2)).isTrue();
        assertThat(isFenced(3)).isFalse();
        onTime(now + TIMEOUT);
        assertThat(isFenced(3)).isTrue();
    }

    @Test
    void aBrokenConnectionIsEnoughUnlessTheBrokerIsHeardAgain() {
        cluster.controller.disconnected(2, 10);
        cluster.controller.disconnected(3, 10);
        hear(2, 20);

        onTime(10 + GRACE);

        assertThat(isFenced(2)).isFalse();
        assertThat(isFenced(3)).isTrue();
    }

    @Test
    void aControllerThatSleptDoesNotFenceThoseItCouldNotHear() {
        var wakesUp = 10 * TIMEOUT;

        onTime(wakesUp);
        assertThat(cluster.image.activeBrokers()).hasSize(3);
        hear(1, wakesUp + 1);
        hear(2, wakesUp + 1);
        onTime(wakesUp + TIMEOUT);

        assertThat(cluster.image.activeBrokers()).extracting(BrokerImage::id).containsExactly(1, 2);
    }

    @Test
    void theBrokerOnTheControllersOwnNodeIsNeverSilent() {
        for (var now = TIMEOUT; now < 10 * TIMEOUT; now += TIMEOUT / 2) {
            cluster.controller.keep(1, now);
            onTime(now);
        }

        assertThat(cluster.image.activeBrokers()).extracting(BrokerImage::id).containsExactly(1);
    }

    @Test
    void aKeptSessionNeedsNoRenewalForMostOfAnHour() {
        cluster.controller.keep(1, 0);

        for (var now = TIMEOUT; now < 3_000_000; now += TIMEOUT) {
            onTime(now);
        }

        assertThat(cluster.image.activeBrokers()).extracting(BrokerImage::id).containsExactly(1);
    }

    @Test
    void theIdOfALivingBrokerIsRefused() {
        var another = cluster.controller.registerBroker(cluster.image, cluster.registration(2), 99);
        assertThat(another.response().errorCode()).isEqualTo(ErrorCode.DUPLICATE_BROKER_REGISTRATION.code());
        assertThat(another.records()).isEmpty();

        cluster.controller.disconnected(2, 5);

        assertThat(cluster.controller
                        .registerBroker(cluster.image, cluster.registration(2), 99)
                        .response()
                        .errorCode())
                .isEqualTo(ErrorCode.NONE.code());
    }

    @Test
    void aRegistrationThatIsRepeatedKeepsItsEpoch() {
        var registration = cluster.registration(4);
        var first = cluster.commit(cluster.controller.registerBroker(cluster.image, registration, 50));

        var again = cluster.commit(cluster.controller.registerBroker(cluster.image, registration, 60));

        assertThat(again.brokerEpoch()).isEqualTo(first.brokerEpoch()).isEqualTo(50);
    }

    @Test
    void aBrokerIsUsedWhenItHasSeenItsOwnRegistration() {
        cluster.register(4);
        var epoch = cluster.image.brokers().get(4).epoch();

        var early = hear(cluster.heartbeat(4).currentMetadataOffset(epoch - 1), 1);
        assertThat(early.isFenced()).isTrue();
        assertThat(early.isCaughtUp()).isFalse();
        var caughtUp = hear(cluster.heartbeat(4).currentMetadataOffset(epoch), 2);

        assertThat(caughtUp.isFenced()).isFalse();
        assertThat(isFenced(4)).isFalse();
    }

    @Test
    void aHeartbeatOfAnEarlierProcessIsRefused() {
        var stale = cluster.heartbeat(2).brokerEpoch(0);

        assertThat(hear(stale, 1).errorCode()).isEqualTo(ErrorCode.STALE_BROKER_EPOCH.code());
        assertThat(hear(new BrokerHeartbeatRequest().brokerId(9), 1).errorCode())
                .isEqualTo(ErrorCode.BROKER_ID_NOT_REGISTERED.code());
    }

    @Test
    void whoWantsToStopIsLetGoWhenOthersLead() {
        var first = hear(cluster.heartbeat(1).wantShutDown(true), 1);
        assertThat(first.shouldShutDown()).isFalse();
        assertThat(cluster.image.brokers().get(1).inControlledShutdown()).isTrue();
        assertThat(cluster.topic("orders").partitions()).noneMatch(partition -> partition.leader() == 1);
        assertThat(cluster.alterIsr("orders", 0, 1, 2, 3)).isEqualTo(ErrorCode.INELIGIBLE_REPLICA);

        var second = hear(cluster.heartbeat(1).wantShutDown(true), 2);

        assertThat(second.shouldShutDown()).isTrue();
        assertThat(isFenced(1)).isTrue();
    }

    @Test
    void whoLeadsNothingMayStopAtOnce() {
        cluster.register(4);
        hear(cluster.heartbeat(4), 1);

        assertThat(hear(cluster.heartbeat(4).wantShutDown(true), 2).shouldShutDown())
                .isTrue();
    }

    @Test
    void aBrokerBesideItsControllerGoesOnWithWhatItLed() {
        var alone = new Cluster(1);
        alone.create(topic("orders", 3, 1));
        var before = alone.topic("orders").partitions();
        var epoch = alone.image.brokers().get(1).epoch();

        var next = alone.registration(1).previousBrokerEpoch(epoch);
        alone.commit(alone.controller.enterBroker(alone.image, next, alone.log.size()));

        assertThat(alone.image.brokers().get(1).isActive()).isTrue();
        assertThat(alone.image.brokers().get(1).epoch()).isGreaterThan(epoch);
        assertThat(alone.topic("orders").partitions()).isEqualTo(before);
    }

    @Test
    void aBrokerThatLostSomethingLeadsWhatNobodyElseHolds() {
        cluster.create(topic("own", 3, 1));

        var next = cluster.registration(1).previousBrokerEpoch(-1);
        cluster.controller.activated(cluster.image, 0);
        cluster.commit(cluster.controller.enterBroker(cluster.image, next, cluster.log.size()));

        assertThat(cluster.image.brokers().get(1).isActive()).isTrue();
        assertThat(cluster.topic("own").partitions()).allMatch(PartitionImage::hasLeader);
        assertThat(cluster.topic("orders").partitions())
                .allSatisfy(partition -> assertThat(partition.isr()).doesNotContain(1));
    }

    @Test
    void aBrokerBesideItsControllerBeginsNewEpochsWithFollowersAndCatchesUpWithLeaders() {
        var epoch = cluster.image.brokers().get(1).epoch();
        var before = cluster.topic("orders").partitions();

        cluster.controller.activated(cluster.image, 0);
        cluster.commit(cluster.controller.enterBroker(
                cluster.image, cluster.registration(1).previousBrokerEpoch(epoch), cluster.log.size()));

        assertThat(cluster.topic("orders").partitions()).allSatisfy(partition -> {
            var led = before.get(partition.partition());
            assertThat(partition.leader()).isEqualTo(led.leader());
            assertThat(partition.leaderEpoch() - led.leaderEpoch()).isEqualTo(led.leader() == 1 ? 1 : 0);
            assertThat(partition.isr().contains(1)).isEqualTo(led.leader() == 1);
        });
    }

    @Test
    void anUnregisteredBrokerIsGone() {
        var response = cluster.commit(
                cluster.controller.unregisterBroker(cluster.image, new UnregisterBrokerRequest().brokerId(3)));

        assertThat(response.errorCode()).isEqualTo(ErrorCode.NONE.code());
        assertThat(cluster.image.brokers()).doesNotContainKey(3);
        assertThat(cluster.topic("orders").partitions())
                .allSatisfy(partition -> assertThat(partition.isr()).doesNotContain(3));
        assertThat(cluster.controller
                        .unregisterBroker(cluster.image, new UnregisterBrokerRequest().brokerId(3))
                        .response()
                        .errorCode())
                .isEqualTo(ErrorCode.BROKER_ID_NOT_REGISTERED.code());
    }

    @Test
    void aBrokerIsFencedLaterIfTheDiskHadNoRoomForThat() {
        cluster.controller.keep(1, 0);
        cluster.controller.keep(2, 0);
        var refused = cluster.controller.onTime(cluster.image, cluster.controller.nextDeadlineMs());
        assertThat(refused.response()).containsExactly(3);

        onTime(cluster.controller.nextDeadlineMs());

        assertThat(isFenced(3)).isTrue();
    }

    @Test
    void leadershipsGoBackToPreferredReplicasAfterAWhile() {
        hear(cluster.heartbeat(1).wantFence(true), 1);
        hear(cluster.heartbeat(1), 2);
        for (var partition = 0; partition < 3; partition++) {
            assertThat(cluster.alterIsr("orders", partition, 1, 2, 3)).isEqualTo(ErrorCode.NONE);
        }
        assertThat(cluster.topic("orders").partitions()).noneMatch(partition -> partition.leader() == 1);

        var due = ControllerSettings.DEFAULTS.balanceIntervalMs();
        hearAll(due);
        onTime(due);

        assertThat(cluster.topic("orders").partitions())
                .allMatch(
                        partition -> partition.leader() == partition.replicas().getFirst());
    }

    // ---- helpers

    private void hearAll(long nowMs) {
        cluster.image.brokers().keySet().forEach(id -> hear(id, nowMs));
    }

    private void hear(int broker, long nowMs) {
        assertThat(hear(cluster.heartbeat(broker), nowMs).errorCode()).isEqualTo(ErrorCode.NONE.code());
    }

    private BrokerHeartbeatResponse hear(BrokerHeartbeatRequest request, long nowMs) {
        return cluster.commit(cluster.controller.heartbeat(cluster.image, request, nowMs));
    }

    private void onTime(long nowMs) {
        cluster.commit(cluster.controller.onTime(cluster.image, nowMs));
    }

    private boolean isFenced(int broker) {
        return cluster.image.brokers().get(broker).fenced();
    }
}
