package io.highwater.broker.server.runtime.cluster;

import io.highwater.broker.core.controller.config.ConfigDescriptions;
import io.highwater.broker.settings.Setting;

/// This node's dynamic settings: the per-broker or cluster-wide override, else the static configuration, else the
/// default. Values follow the committed metadata image, so callers must not cache them.
///
/// Thread-safety: any thread.
public final class DynamicBrokerConfig {
    private final MetadataCache metadata;
    private final ConfigDescriptions configs;

    public DynamicBrokerConfig(MetadataCache metadata, ConfigDescriptions configs) {
        this.metadata = metadata;
        this.configs = configs;
    }

    /// Returns the setting's current effective value.
    public <T> T get(Setting<T> setting) {
        return configs.brokerValue(metadata.image(), setting);
    }
}
