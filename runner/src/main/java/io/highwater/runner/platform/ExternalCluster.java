package io.highwater.runner.platform;

import io.highwater.catalog.ServiceCatalog;
import io.highwater.kafka.internal.AccessSettings;
import io.highwater.kafka.internal.ClusterProbe;
import io.highwater.runner.PlatformException;
import java.util.Map;

/// Checks an external Kafka cluster before the platform starts on it.
public final class ExternalCluster {
    private ExternalCluster() {}

    /// Throws if the platform cannot run on the cluster, with the remedy in the message.
    public static void refuseUnusable(String bootstrapServers, Map<String, String> environment) {
        try {
            new ClusterProbe(bootstrapServers, AccessSettings.ofEnvironment(environment))
                    .complaint(ServiceCatalog.current().firstTopic())
                    .ifPresent(complaint -> {
                        throw new PlatformException(complaint);
                    });
        } catch (IllegalArgumentException e) {
            throw new PlatformException(String.valueOf(e.getMessage()), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new PlatformException("interrupted while checking the cluster", e);
        }
    }
}
