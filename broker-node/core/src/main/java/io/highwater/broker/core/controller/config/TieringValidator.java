package io.highwater.broker.core.controller.config;

import io.highwater.broker.core.controller.image.ConfigResource;
import io.highwater.broker.core.controller.image.InternalTopics;
import io.highwater.broker.core.controller.image.MetadataImage;
import io.highwater.broker.core.controller.result.ApiError;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.settings.Setting;
import io.highwater.broker.settings.Settings;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Checks that the configs of a tiered topic are consistent. Source: KIP-405, KIP-950.
public final class TieringValidator {
    private static final long AS_TOTAL = -2;

    private TieringValidator() {}

    /// @param values the changes, each already validated on its own; null resets a key to the default
    /// @param node the controller's static configuration
    public static Optional<ApiError> check(
            MetadataImage image,
            ConfigResource resource,
            Map<String, @Nullable String> values,
            Map<String, String> node) {
        if (resource.type() != ConfigResource.Type.TOPIC) {
            return Optional.empty();
        }
        var own = ConfigurationValidator.after(image.config(resource), values);
        if (Settings.REMOTE_STORAGE.in(own)) {
            var changed = image.apply(ConfigurationValidator.records(image, resource, values));
            return checkTiered(
                    resource.name(), new ConfigDescriptions(-1, node).topicConfig(changed, resource.name()), node);
        }
        return Settings.REMOTE_STORAGE.in(image.config(resource)) && !Settings.REMOTE_DELETE_ON_DISABLE.in(own)
                ? refuse("Switching remote storage off deletes the records that are only there. To do so, also set"
                        + " remote.log.delete.on.disable=true. To keep them, set remote.log.copy.disable=true instead.")
                : Optional.empty();
    }

    private static Optional<ApiError> checkTiered(String name, Map<String, String> topic, Map<String, String> node) {
        if (!Settings.TIERED_STORAGE.in(node)) {
            return refuse("remote.storage.enable needs remote.log.storage.system.enable=true on all nodes.");
        }
        if (InternalTopics.isInternal(name) || Settings.CLEANUP_POLICY.in(topic).contains("compact")) {
            return refuse("Compacted and internal topics cannot have remote storage; it needs cleanup.policy=delete.");
        }
        return checkLocal(Settings.LOCAL_RETENTION_BYTES, Settings.RETENTION_BYTES, topic)
                .or(() -> checkLocal(Settings.LOCAL_RETENTION_MS, Settings.RETENTION_MS, topic));
    }

    private static Optional<ApiError> checkLocal(
            Setting<Long> ofDisk, Setting<Long> ofBoth, Map<String, String> topic) {
        long local = ofDisk.in(topic);
        long total = ofBoth.in(topic);
        if (local == AS_TOTAL || local == total) {
            return Optional.empty();
        }
        if (Settings.REMOTE_COPY_DISABLE.in(topic)) {
            return refuse("With remote.log.copy.disable=true, %s must be -2 or equal to %s: new records stay local."
                    .formatted(ofDisk.name(), ofBoth.name()));
        }
        return total >= 0 && (local < 0 || local > total)
                ? refuse("%s (%s) must not keep more than %s (%s), which covers both tiers."
                        .formatted(ofDisk.name(), local, ofBoth.name(), total))
                : Optional.empty();
    }

    private static Optional<ApiError> refuse(String message) {
        return Optional.of(new ApiError(ErrorCode.INVALID_CONFIG, message));
    }
}
