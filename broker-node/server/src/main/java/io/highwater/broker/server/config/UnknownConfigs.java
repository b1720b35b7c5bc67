package io.highwater.broker.server.config;

import io.highwater.broker.settings.Setting;
import io.highwater.broker.settings.Settings;
import java.util.Optional;
import java.util.Set;

/// Classifies keys that are not known settings: those of plug-ins, vendors, individual listeners and other Kafka
/// releases. As in Apache Kafka, they do not prevent startup.
final class UnknownConfigs {
    /// Keys of Kafka distributions that look like typos. Bitnami's chart sets `logs.dir` for the application log.
    private static final Set<String> OF_DISTRIBUTIONS = Set.of("logs.dir");

    private UnknownConfigs() {}

    static boolean isOfADistribution(String key) {
        return OF_DISTRIBUTIONS.contains(key);
    }

    /// Returns why the key is ignored, as the end of the sentence "… has no effect: ".
    static String reason(String key) {
        if (key.startsWith("listener.name.")) {
            return "a single listener has its own settings for TLS and SASL only";
        }
        if (key.startsWith("zookeeper.")) {
            return "there is no ZooKeeper in KRaft";
        }
        Optional<Setting<?>> ofTopics = Settings.ofTopics().find(key);
        return ofTopics.isPresent() && !ofTopics.get().synonyms().isEmpty()
                ? "it is a topic setting; set the default for all topics with %s"
                        .formatted(ofTopics.get().synonyms().getFirst().key())
                : "this broker has no such setting";
    }
}
