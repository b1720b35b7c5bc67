package io.highwater.broker.core.controller.cluster;

import io.highwater.broker.core.controller.image.BrokerImage.SupportedLevels;
import io.highwater.broker.core.controller.image.Features;
import io.highwater.broker.core.controller.image.MetadataImage;
import io.highwater.broker.core.controller.image.MetadataRecord;
import io.highwater.broker.core.controller.result.ApiError;
import io.highwater.broker.core.controller.result.ControllerResult;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.UpdateFeaturesRequest;
import io.highwater.broker.protocol.message.UpdateFeaturesRequest.FeatureUpdateKey;
import io.highwater.broker.protocol.message.UpdateFeaturesResponse;
import io.highwater.broker.protocol.message.UpdateFeaturesResponse.UpdatableFeatureResult;
import io.highwater.broker.protocol.metadata.FeatureLevelRecord;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// Updates the cluster's finalized feature levels. A request is applied atomically.
///
/// Source: KIP-584, KIP-778.
public final class FeatureControlManager {
    private static final short WITHOUT_RESULTS = 2;
    private static final byte UPGRADE = 1;
    private static final byte SAFE_DOWNGRADE = 2;
    private static final byte UNSAFE_DOWNGRADE = 3;
    private static final String FAILED =
            "The update failed for all features since the following feature had an error: ";
    /// The `metadata.version` levels that added metadata, which a downgrade below them would lose.
    private static final Set<Integer> WITH_NEW_METADATA = Set.of(17, 23, 30, 32, 33);

    public ControllerResult<UpdateFeaturesResponse> update(
            MetadataImage image, UpdateFeaturesRequest request, short version) {
        var response = new UpdateFeaturesResponse();
        var records = new ArrayList<MetadataRecord>();
        for (var update : request.featureUpdates()) {
            var refusal = refuse(image, request, update, version);
            if (refusal.isPresent()) {
                return new ControllerResult<>(
                        List.of(),
                        response.errorCode(refusal.get().error().code())
                                .errorMessage(FAILED + refusal.get().message()));
            }
            if (image.features().getOrDefault(update.feature(), (short) 0) != update.maxVersionLevel()) {
                records.add(new MetadataRecord(
                        new FeatureLevelRecord().name(update.feature()).featureLevel(update.maxVersionLevel()),
                        (short) 0));
            }
        }
        if (version < WITHOUT_RESULTS) {
            request.featureUpdates()
                    .forEach(update -> response.results().add(new UpdatableFeatureResult().feature(update.feature())));
        }
        return new ControllerResult<>(request.validateOnly() ? List.of() : records, response);
    }

    private static Optional<ApiError> refuse(
            MetadataImage image, UpdateFeaturesRequest request, FeatureUpdateKey update, short version) {
        var name = update.feature();
        var named = request.featureUpdates().stream()
                .filter(other -> other.feature().equals(name))
                .count();
        if (named > 1) {
            return Optional.of(new ApiError(
                    ErrorCode.INVALID_REQUEST, "The request names feature %s more than once.".formatted(name)));
        }
        return unsupported(image, name, update.maxVersionLevel())
                .map(reason -> invalid(update, reason))
                .orElseGet(() -> refuseDirection(image, update, version));
    }

    /// Returns an error message that names a node that does not support the level, or empty if all do.
    private static Optional<String> unsupported(MetadataImage image, String feature, short level) {
        var all = new LinkedHashMap<String, Map<String, SupportedLevels>>();
        all.put("The controller", Features.supported());
        image.brokers().forEach((id, broker) -> all.put("Broker " + id, broker.features()));
        for (var node : all.entrySet()) {
            var levels = node.getValue().get(feature);
            if (levels == null) {
                return Optional.of("%s does not support this feature. It supports %s."
                        .formatted(node.getKey(), new TreeSet<>(node.getValue().keySet())));
            }
            if (level < levels.min() || level > levels.max()) {
                return Optional.of(
                        "%s only supports versions %s-%s".formatted(node.getKey(), levels.min(), levels.max()));
            }
        }
        return Optional.empty();
    }

    private static Optional<ApiError> refuseDirection(MetadataImage image, FeatureUpdateKey update, short version) {
        var type = version == 0 ? (update.allowDowngrade() ? SAFE_DOWNGRADE : UPGRADE) : update.upgradeType();
        short current = image.features().getOrDefault(update.feature(), (short) 0);
        if (type < UPGRADE || type > UNSAFE_DOWNGRADE) {
            return invalid(update, "The controller does not support the given upgrade type.");
        }
        if (update.maxVersionLevel() < current && type == UPGRADE) {
            return invalid(
                    update,
                    "Can't downgrade the version of this feature without setting the upgrade type to either safe or"
                            + " unsafe downgrade.");
        }
        if (update.maxVersionLevel() > current && type != UPGRADE) {
            return invalid(update, "Can't downgrade to a newer version.");
        }
        return update.feature().equals(Features.METADATA)
                ? refuseLoss(current, update.maxVersionLevel(), type)
                : refuseDependency(image, update);
    }

    private static Optional<ApiError> refuseLoss(short current, short wanted, byte type) {
        return WITH_NEW_METADATA.stream().noneMatch(level -> level > wanted && level <= current)
                ? Optional.empty()
                : Optional.of(new ApiError(
                        ErrorCode.INVALID_UPDATE_VERSION,
                        "Unsupported metadata.version downgrade from %s to %s. %s"
                                .formatted(
                                        current,
                                        wanted,
                                        type == UNSAFE_DOWNGRADE
                                                ? "Unsafe metadata downgrade is not supported in this version."
                                                : "Refusing to perform the requested downgrade because it might delete"
                                                        + " metadata information.")));
    }

    private static Optional<ApiError> refuseDependency(MetadataImage image, FeatureUpdateKey update) {
        return !update.feature().equals(Features.ELIGIBLE_LEADER_REPLICAS)
                        || update.maxVersionLevel() == 0
                        || Features.metadataVersion(image) >= Features.WITH_ELIGIBLE_REPLICAS
                ? Optional.empty()
                : invalid(
                        update,
                        "%s could not be set to %s because it depends on metadata.version level %s"
                                .formatted(
                                        update.feature(), update.maxVersionLevel(), Features.WITH_ELIGIBLE_REPLICAS));
    }

    private static Optional<ApiError> invalid(FeatureUpdateKey update, String reason) {
        return Optional.of(new ApiError(
                ErrorCode.INVALID_UPDATE_VERSION,
                "Invalid update version %s for feature %s. %s"
                        .formatted(update.maxVersionLevel(), update.feature(), reason)));
    }
}
