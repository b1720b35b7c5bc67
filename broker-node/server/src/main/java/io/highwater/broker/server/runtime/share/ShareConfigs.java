package io.highwater.broker.server.runtime.share;

import io.highwater.broker.core.controller.image.ConfigResource;
import io.highwater.broker.core.controller.image.Features;
import io.highwater.broker.core.group.share.ShareSettings;
import io.highwater.broker.core.share.DeliverySettings;
import io.highwater.broker.server.runtime.cluster.DynamicBrokerConfig;
import io.highwater.broker.server.runtime.cluster.MetadataCache;
import io.highwater.broker.settings.Setting;
import io.highwater.broker.settings.Settings;
import java.util.Map;
import java.util.function.Supplier;

/// The current settings of share groups: a group's own values, with this node's as the defaults.
///
/// Thread-safety: any thread.
public record ShareConfigs(MetadataCache metadata, DynamicBrokerConfig live) {
    private static final int WITHOUT_DEAD_LETTERS = 1;

    /// Whether share groups are enabled in the cluster.
    public boolean areServed() {
        return Features.shareVersion(metadata.image()) > 0;
    }

    public <T> T get(String groupId, Setting<T> setting) {
        Map<String, String> own = metadata.image().config(ConfigResource.group(groupId));
        return own.containsKey(setting.name()) || setting.synonyms().isEmpty()
                ? setting.in(own)
                : live.get(setting.ofBroker());
    }

    public ShareSettings membership(String groupId) {
        return new ShareSettings(
                get(groupId, Settings.SHARE_SESSION_TIMEOUT_MS),
                get(groupId, Settings.SHARE_HEARTBEAT_INTERVAL_MS),
                get(groupId, Settings.SHARE_ASSIGNMENT_INTERVAL_MS),
                live.get(Settings.SHARE_MAX_SIZE));
    }

    boolean readsCommitted(String groupId) {
        return get(groupId, Settings.SHARE_ISOLATION_LEVEL).equals("read_committed");
    }

    private boolean hasDeadLetters(String groupId) {
        return !get(groupId, Settings.DEAD_LETTER_TOPIC).isEmpty()
                && Features.shareVersion(metadata.image()) != WITHOUT_DEAD_LETTERS;
    }

    /// Returns a single-threaded supplier. It is read for every batch, so it caches until the metadata changes.
    Supplier<DeliverySettings> delivery(String groupId) {
        return new Supplier<>() {
            private long version = metadata.committedOffset();
            private DeliverySettings known = deliveryNow(groupId);

            @Override
            public DeliverySettings get() {
                if (version != metadata.committedOffset()) {
                    version = metadata.committedOffset();
                    known = deliveryNow(groupId);
                }
                return known;
            }
        };
    }

    private DeliverySettings deliveryNow(String groupId) {
        return new DeliverySettings(
                get(groupId, Settings.SHARE_LOCK_MS),
                get(groupId, Settings.SHARE_DELIVERY_LIMIT),
                get(groupId, Settings.SHARE_LOCKS),
                get(groupId, Settings.SHARE_RENEWAL),
                hasDeadLetters(groupId),
                get(groupId, Settings.SHARE_BACKOFF_MS),
                get(groupId, Settings.SHARE_BACKOFF_MAX_MS));
    }
}
