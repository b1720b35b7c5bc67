package io.highwater.console.page.cluster;

import io.highwater.console.kafka.Configurations;
import io.highwater.console.kafka.Partition;
import io.highwater.console.kafka.Topic;
import io.highwater.console.kafka.Topics;
import io.highwater.console.reading.Readings;
import io.highwater.console.reading.Slice;
import io.highwater.kafka.Scan;
import java.util.Map;
import org.apache.kafka.common.IsolationLevel;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.ModelAndView;

/// Topics with their partitions and settings.
@Controller
final class TopicsController {
    private final Topics topics;
    private final Configurations configurations;
    private final Readings readings;

    /// @param offsets absent without a leader
    record Row(Partition partition, Scan.@Nullable Range offsets) {}

    TopicsController(Topics topics, Configurations configurations, Readings readings) {
        this.topics = topics;
        this.configurations = configurations;
        this.readings = readings;
    }

    @GetMapping("/cluster/topics")
    ModelAndView list(@RequestParam(defaultValue = "") String q, @RequestParam(defaultValue = "1") int page) {
        return new ModelAndView(
                "cluster/topics/list",
                Map.of("q", q, "topics", readings.start(() -> named(q.strip(), page), "topics", q, page)));
    }

    @GetMapping("/cluster/topics/{topic}")
    ModelAndView show(@PathVariable String topic, @RequestParam(defaultValue = "1") int page) {
        var settings = readings.start(() -> configurations.ofTopic(topic), "topic settings", topic);
        var partitions = readings.start(() -> partitions(topic, page), "partitions", topic, page)
                .required();
        return new ModelAndView(
                "cluster/topics/topic", Map.of("topic", topic, "partitions", partitions, "settings", settings));
    }

    private Slice<Topic> named(String text, int page) {
        var names = Slice.of(
                topics.names().stream().filter(name -> name.contains(text)).toList(), page);
        return names.with(topics.describe(names.items()));
    }

    private Slice<Row> partitions(String topic, int page) {
        var slice = Slice.of(topics.get(topic).partitions(), page);
        var ranges = topics.ranges(slice.items(), IsolationLevel.READ_UNCOMMITTED);
        return slice.with(slice.items().stream()
                .map(partition -> new Row(partition, ranges.get(partition.id())))
                .toList());
    }
}
