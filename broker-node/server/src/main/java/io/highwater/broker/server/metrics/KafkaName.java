package io.highwater.broker.server.metrics;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// The name of one of Apache Kafka's MBeans, such as `kafka.log:type=Log,name=Size,topic=orders,partition=0`.
///
/// @param tags in Kafka's order, which the rules of exporters depend on
public record KafkaName(String domain, String type, String name, List<Map.Entry<String, String>> tags) {
    public KafkaName(String domain, String type, String name) {
        this(domain, type, name, List.of());
    }

    /// @param value must need no JMX quoting, which holds for topic and API names
    public KafkaName tag(String key, Object value) {
        var more = new ArrayList<>(tags);
        more.add(Map.entry(key, value.toString()));
        return new KafkaName(domain, type, name, more);
    }

    /// Returns the object name without its tags.
    String stem() {
        return domain + ":type=" + type + ",name=" + name;
    }

    String objectName() {
        return tags.stream()
                .map(tag -> "," + tag.getKey() + "=" + tag.getValue())
                .collect(Collectors.joining("", stem(), ""));
    }
}
