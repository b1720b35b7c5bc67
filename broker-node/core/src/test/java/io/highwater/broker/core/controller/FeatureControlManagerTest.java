package io.highwater.broker.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.broker.core.controller.image.Features;
import io.highwater.broker.core.controller.result.ControllerResult;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.BrokerRegistrationRequest;
import io.highwater.broker.protocol.message.UpdateFeaturesRequest;
import io.highwater.broker.protocol.message.UpdateFeaturesRequest.FeatureUpdateKey;
import io.highwater.broker.protocol.message.UpdateFeaturesResponse;
import java.util.List;
import org.junit.jupiter.api.Test;

class FeatureControlManagerTest {
    private static final byte UPGRADE = 1;
    private static final byte SAFE_DOWNGRADE = 2;
    private static final byte UNSAFE_DOWNGRADE = 3;
    private static final short LATEST = 2;
    private static final int LEVEL = Features.METADATA_VERSION;
    private static final String ELIGIBLE = "eligible.leader.replicas.version";

    private final Cluster cluster = new Cluster(2);

    @Test
    void theLevelThatIsAgreedOnMayBeAskedForAgain() {
        assertThat(update("metadata.version", LEVEL, UPGRADE)).isEqualTo(ErrorCode.NONE);
    }

    @Test
    void goingDownMustBeCalledADowngrade() {
        assertThat(update(ELIGIBLE, 0, UPGRADE)).isEqualTo(ErrorCode.INVALID_UPDATE_VERSION);
        assertThat(update(ELIGIBLE, 0, SAFE_DOWNGRADE)).isEqualTo(ErrorCode.NONE);

        assertThat(cluster.image.features()).doesNotContainKey(ELIGIBLE);
        assertThat(update(ELIGIBLE, 1, SAFE_DOWNGRADE)).isEqualTo(ErrorCode.INVALID_UPDATE_VERSION);
        assertThat(update(ELIGIBLE, 1, UPGRADE)).isEqualTo(ErrorCode.NONE);
    }

    @Test
    void metadataThatALowerLevelDoesNotHaveIsNotLost() {
        agreeOn("metadata.version", 31);

        assertThat(update("metadata.version", 29, SAFE_DOWNGRADE)).isEqualTo(ErrorCode.INVALID_UPDATE_VERSION);
        assertThat(update("metadata.version", 29, UNSAFE_DOWNGRADE)).isEqualTo(ErrorCode.INVALID_UPDATE_VERSION);
        assertThat(update("metadata.version", 30, SAFE_DOWNGRADE)).isEqualTo(ErrorCode.NONE);
        assertThat(update("metadata.version", LEVEL, UPGRADE)).isEqualTo(ErrorCode.NONE);
    }

    @Test
    void eligibleReplicasNeedMetadataThatHasThem() {
        agreeOn("metadata.version", 22);
        agreeOn(ELIGIBLE, 0);

        assertThat(update(request(ELIGIBLE, 1, UPGRADE), LATEST).errorMessage())
                .contains("could not be set to 1 because it depends on metadata.version level 23");
    }

    @Test
    void consumerGroupsAreSwitchedOnOnceWhenTheLastOlderBrokerIsReplaced() {
        agreeOn(Features.GROUPS, 0);
        for (var id : List.of(1, 2)) {
            var older = cluster.registration(id);
            older.features().removeIf(feature -> feature.name().equals(Features.GROUPS));
            restart(older);
        }

        restart(cluster.registration(1));
        assertThat(Features.hasConsumerGroups(cluster.image)).isFalse();
        restart(cluster.registration(2));
        assertThat(Features.hasConsumerGroups(cluster.image)).isTrue();

        assertThat(update(Features.GROUPS, 0, SAFE_DOWNGRADE)).isEqualTo(ErrorCode.NONE);
        restart(cluster.registration(2));
        assertThat(Features.hasConsumerGroups(cluster.image)).isFalse();
    }

    private void restart(BrokerRegistrationRequest request) {
        assertThat(cluster.commit(cluster.controller.registerBroker(cluster.image, request, cluster.log.size()))
                        .errorCode())
                .isZero();
    }

    private void agreeOn(String feature, int level) {
        cluster.commit(new ControllerResult<>(List.of(Features.record(feature, (short) level)), 0));
    }

    @Test
    void levelsThatNobodyRunsAreRefused() {
        assertThat(update("metadata.version", LEVEL + 1, UPGRADE)).isEqualTo(ErrorCode.INVALID_UPDATE_VERSION);
        assertThat(update("metadata.version", -1, UPGRADE)).isEqualTo(ErrorCode.INVALID_UPDATE_VERSION);
        assertThat(update("metadata.version", LEVEL, (byte) 9)).isEqualTo(ErrorCode.INVALID_UPDATE_VERSION);
    }

    @Test
    void oneBadUpdateSpoilsAll() {
        var request = request(ELIGIBLE, 0, SAFE_DOWNGRADE);
        request.featureUpdates()
                .add(new FeatureUpdateKey().feature("no.such.feature").maxVersionLevel((short) 1));

        var response = update(request, LATEST);

        assertThat(response.errorCode()).isEqualTo(ErrorCode.INVALID_UPDATE_VERSION.code());
        assertThat(response.errorMessage()).contains("The update failed for all features", "no.such.feature");
        assertThat(cluster.image.features()).containsEntry(ELIGIBLE, (short) 1);
    }

    @Test
    void validatingChangesNothing() {
        var response = update(request(ELIGIBLE, 0, SAFE_DOWNGRADE).validateOnly(true), LATEST);

        assertThat(response.errorCode()).isEqualTo(ErrorCode.NONE.code());
        assertThat(cluster.image.features()).containsEntry(ELIGIBLE, (short) 1);
    }

    @Test
    void olderVersionsHearOfEveryFeature() {
        assertThat(update(request("metadata.version", LEVEL, UPGRADE), (short) 1)
                        .results())
                .singleElement()
                .satisfies(result -> assertThat(result.feature()).isEqualTo("metadata.version"));
        assertThat(update(request("metadata.version", LEVEL, UPGRADE), LATEST).results())
                .isEmpty();
    }

    private ErrorCode update(String feature, int level, byte type) {
        return ErrorCode.of(update(request(feature, level, type), LATEST).errorCode());
    }

    private UpdateFeaturesResponse update(UpdateFeaturesRequest request, short version) {
        return cluster.commit(cluster.controller.updateFeatures(cluster.image, request, version));
    }

    private static UpdateFeaturesRequest request(String feature, int level, byte type) {
        var request = new UpdateFeaturesRequest();
        request.featureUpdates()
                .add(new FeatureUpdateKey()
                        .feature(feature)
                        .maxVersionLevel((short) level)
                        .upgradeType(type));
        return request;
    }
}
