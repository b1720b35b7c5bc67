package io.highwater.console.page.cluster;

import io.highwater.console.kafka.Configurations;
import io.highwater.console.kafka.Partition;
import io.highwater.console.kafka.Topic;
import io.highwater.console.kafka.Topics;
import io.highwater.console.kafka.group.Groups;
import io.highwater.console.reading.Readings;
import io.highwater.console.reading.Slice;
import io.highwater.console.web.Formats;
import io.highwater.kafka.internal.Scan;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.IsolationLevel;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.ModelAndView;

/// Shows topics with their partitions and settings.
@Controller
final class TopicsController {
    private final Topics topics;
    private final Groups groups;
    private final Configurations configurations;
    private final Readings readings;

    /// @param offsets null if the partition has no leader
    record Row(Partition partition, Scan.@Nullable Range offsets) {}

    /// @param records the number of offsets in the topic; null, like `bytes`, if the cluster does not respond in
    ///     time
    record Sized(
            Topic topic, @Nullable Long records, @Nullable Long bytes) {
        String count() {
            return Objects.toString(records, "Read");
        }

        String size() {
            return bytes == null ? "" : Formats.size(bytes);
        }
    }

    TopicsController(Topics topics, Groups groups, Configurations configurations, Readings readings) {
        this.topics = topics;
        this.groups = groups;
        this.configurations = configurations;
        this.readings = readings;
    }

    @GetMapping("/cluster/topics")
    ModelAndView list(@RequestParam(defaultValue = "") String q, @RequestParam(defaultValue = "1") int page) {
        var listed = readings.start(() -> named(q.strip(), page), "topics", q, page);
        var found = listed.orElse(Slice.of(List.of(), 1)).items();
        var partitions =
                found.stream().flatMap(topic -> topic.partitions().stream()).toList();
        var records = readings.start(() -> records(partitions), "records of topics", q, page);
        var bytes = readings.start(() -> topics.bytes(partitions), "bytes of topics", q, page);
        var sized = found.stream()
                .map(topic -> new Sized(
                        topic,
                        records.orElse(Map.of()).get(topic.name()),
                        bytes.orElse(Map.of()).get(topic.name())))
                .toList();
        return new ModelAndView("cluster/topics/list", Map.of("q", q, "topics", listed, "sized", sized));
    }

    @GetMapping("/cluster/topics/{topic}")
    ModelAndView show(
            @PathVariable String topic,
            @RequestParam(defaultValue = "1") int page,
            @RequestParam(defaultValue = "") String q) {
        var readers = readings.start(() -> groups.readersOf(topic, page), "readers", topic, page);
        var settings = readings.start(() -> configurations.ofTopic(topic, q.strip()), "topic settings", topic, q);
        var partitions = readings.start(() -> partitions(topic, page), "partitions", topic, page)
                .required();
        return new ModelAndView(
                "cluster/topics/topic",
                Map.of("topic", topic, "partitions", partitions, "settings", settings, "readers", readers, "q", q));
    }

    private Slice<Topic> named(String text, int page) {
        var names = Slice.of(
                topics.names().stream().filter(name -> name.contains(text)).toList(), page);
        return names.with(topics.describe(names.items()));
    }

    private Map<String, Long> records(List<Partition> partitions) {
        var records = new HashMap<String, Long>();
        topics.ranges(partitions, IsolationLevel.READ_UNCOMMITTED)
                .forEach((id, log) -> records.merge(id.topic(), log.end() - log.start(), Long::sum));
        return records;
    }

    private Slice<Row> partitions(String topic, int page) {
        var slice = Slice.of(topics.get(topic).partitions(), page);
        var ranges = topics.ranges(slice.items(), IsolationLevel.READ_UNCOMMITTED);
        return slice.with(slice.items().stream()
                .map(partition -> new Row(partition, ranges.get(partition.id())))
                .toList());
    }
}
