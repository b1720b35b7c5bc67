package io.highwater.broker.server.runtime.cluster;

import io.highwater.broker.core.controller.config.ConfigDescriptions;
import io.highwater.broker.settings.Setting;

/// The settings of this node that may change while it runs: what administrators set for it or for all brokers, else
/// what its configuration says, else the default. Ask each time; the answer follows the committed image.
///
/// Thread-safety: may be asked from any thread.
public final class DynamicBrokerConfig {
    private final MetadataCache metadata;
    private final ConfigDescriptions configs;

    public DynamicBrokerConfig(MetadataCache metadata, ConfigDescriptions configs) {
        this.metadata = metadata;
        this.configs = configs;
    }

    /// The value that counts now.
    public <T> T get(Setting<T> setting) {
        return configs.brokerValue(metadata.image(), setting);
    }
}
