package io.highwater.runner.shop.chaos;

import static io.highwater.contracts.Topics.ORDERS_EVENTS;

import io.highwater.kafka.internal.Backlog;
import io.highwater.runner.PlatformException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/// Reads the platform's topics and consumer lag to check the result of a run.
final class TopicReader {

    private final Map<String, Object> cluster;

    /// @param cluster the Kafka client properties
    TopicReader(Map<String, Object> cluster) {
        this.cluster = cluster;
    }

    /// Returns the ids of each user's order events in log order, keeping only the first of any duplicates.
    Map<String, List<String>> ordersEvents(List<String> users) {
        var events = new LinkedHashMap<String, Set<String>>();
        users.forEach(user -> events.put(user, new LinkedHashSet<>()));
        var settings = new HashMap<>(cluster);
        settings.put("key.deserializer", ByteArrayDeserializer.class);
        settings.put("value.deserializer", ByteArrayDeserializer.class);
        settings.put("isolation.level", "read_committed");
        try (var consumer = new KafkaConsumer<byte[], byte[]>(settings)) {
            var partitions = consumer.partitionsFor(ORDERS_EVENTS).stream()
                    .map(info -> new TopicPartition(info.topic(), info.partition()))
                    .toList();
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            var ends = consumer.endOffsets(partitions);
            while (partitions.stream()
                    .anyMatch(partition -> consumer.position(partition) < ends.getOrDefault(partition, 0L))) {
                consumer.poll(Duration.ofMillis(500)).forEach(message -> {
                    var ofUser = events.get(text(message.key()));
                    if (ofUser != null) {
                        ofUser.add(text(message.headers().lastHeader("ce_id").value()));
                    }
                });
            }
        }
        var ordered = new LinkedHashMap<String, List<String>>();
        events.forEach((user, ids) -> ordered.put(user, new ArrayList<>(ids)));
        return ordered;
    }

    /// Returns the lag of each group that has any. Empty Kafka Connect groups are ignored, because they remain when
    /// the platform is restarted without `--connect`.
    Map<String, Long> backlogs() throws InterruptedException {
        try (var admin = Admin.create(cluster);
                var backlog = new Backlog(admin, cluster)) {
            var backlogs = new LinkedHashMap<String, Long>();
            for (var group : admin.listGroups().all().get()) {
                if (group.groupId().startsWith("connect-")
                        && group.groupState().equals(Optional.of(GroupState.EMPTY))) {
                    continue;
                }
                var positions = backlog.positions(group.groupId());
                long behind = backlog.between(positions, backlog.ends(positions.keySet()));
                if (behind > 0) {
                    backlogs.put(group.groupId(), behind);
                }
            }
            return backlogs;
        } catch (ExecutionException | KafkaException e) {
            throw new PlatformException("the cluster does not answer: " + e.getMessage(), e);
        }
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
