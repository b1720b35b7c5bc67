package io.highwater.broker.core.controller.config;

import io.highwater.broker.core.controller.image.ConfigResource;
import io.highwater.broker.core.controller.image.Features;
import io.highwater.broker.core.controller.image.MetadataImage;
import io.highwater.broker.settings.Setting;
import io.highwater.broker.settings.Settings;
import java.util.Map;
import java.util.Set;

/// The topic configs that affect leader election. A single broker cannot override them, because the leader and the
/// controller must use the same values.
///
/// @param minInSync `min.insync.replicas`
/// @param uncleanElection `unclean.leader.election.enable`
/// @param keepsEligible whether the cluster-wide feature for eligible leader replicas (ELR) is enabled
public record ElectionConfig(int minInSync, boolean uncleanElection, boolean keepsEligible) {
    /// The config keys that affect elections.
    public static final Set<String> KEYS =
            Set.of(Settings.MIN_INSYNC_REPLICAS.name(), Settings.UNCLEAN_LEADER_ELECTION.name());

    public static ElectionConfig of(MetadataImage image, String topic, Map<String, String> staticConfig) {
        var effective = new EffectiveConfig(
                image.config(ConfigResource.topic(topic)),
                Map.of(),
                image.config(ConfigResource.allBrokers()),
                staticConfig);
        return new ElectionConfig(
                value(effective, Settings.MIN_INSYNC_REPLICAS),
                value(effective, Settings.UNCLEAN_LEADER_ELECTION),
                Features.keepsEligible(image));
    }

    private static <T> T value(EffectiveConfig effective, Setting<T> setting) {
        var value = effective.ofTopic(setting).value();
        return value == null ? setting.defaultValue() : setting.parse(value);
    }
}
