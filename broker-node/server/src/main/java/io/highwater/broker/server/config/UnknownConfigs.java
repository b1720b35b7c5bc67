package io.highwater.broker.server.config;

import io.highwater.broker.settings.Setting;
import io.highwater.broker.settings.Settings;
import java.util.Optional;
import java.util.Set;

/// Keys that the table of settings does not have: those of plug-ins, of vendors, of single listeners and of other
/// releases of Kafka. As in Apache Kafka, a node starts in spite of them.
final class UnknownConfigs {
    /// They look like typing errors. Bitnami's chart writes `logs.dir`, for the node's own log.
    private static final Set<String> OF_DISTRIBUTIONS = Set.of("logs.dir");

    private UnknownConfigs() {}

    static boolean isOfADistribution(String key) {
        return OF_DISTRIBUTIONS.contains(key);
    }

    /// Completes the sentence "… has no effect: ".
    static String reason(String key) {
        if (key.startsWith("listener.name.")) {
            return "a single listener has its own settings for TLS and SASL only";
        }
        if (key.startsWith("zookeeper.")) {
            return "there is no ZooKeeper in KRaft";
        }
        Optional<Setting<?>> ofTopics = Settings.ofTopics().find(key);
        return ofTopics.isPresent() && !ofTopics.get().synonyms().isEmpty()
                ? "topics have it; their default is %s"
                        .formatted(ofTopics.get().synonyms().getFirst().key())
                : "this broker has no such setting";
    }
}
