package io.highwater.broker.core.controller.topic;

import io.highwater.broker.core.controller.image.MetadataImage;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Detects topic names that differ only in `.` and `_`. Such topics would have the same metric names, so they must not
/// both exist. The existing topics are scanned once per request, however many topics it creates.
final class TopicNameCollisions {
    private final Map<String, String> byMetricName = new HashMap<>();

    TopicNameCollisions(MetadataImage image) {
        image.topics().forEach(topic -> add(topic.name()));
    }

    void add(String name) {
        byMetricName.putIfAbsent(metricName(name), name);
    }

    /// Returns the existing topic whose name equals or collides with this one.
    Optional<String> like(String name) {
        return Optional.ofNullable(byMetricName.get(metricName(name)));
    }

    private static String metricName(String name) {
        return name.replace('.', '_');
    }
}
