package io.highwater.broker.compatibility;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;

/// Test client that administers a share group and consumes as its member.
public final class WorkQueue implements AutoCloseable {
    private final String address;
    private final String group;
    private final Admin admin;

    public WorkQueue(String address, String group) {
        this.address = address;
        this.group = group;
        this.admin = Admin.create(Map.of("bootstrap.servers", address));
    }

    public void configure(Map<String, String> settings) {
        var changes = settings.entrySet().stream()
                .map(one -> new AlterConfigOp(new ConfigEntry(one.getKey(), one.getValue()), AlterConfigOp.OpType.SET))
                .toList();
        join(admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, group), changes))
                .all());
    }

    void create(NewTopic... topics) {
        join(admin.createTopics(List.of(topics)).all());
    }

    /// Returns the lag of each partition that reports one.
    List<Long> lags() {
        return join(admin.listShareGroupOffsets(Map.of(group, new ListShareGroupOffsetsSpec()))
                        .partitionsToOffsetInfo(group))
                .values()
                .stream()
                .filter(Objects::nonNull)
                .flatMap(info -> info.lag().stream())
                .toList();
    }

    /// Consumes and accepts at least `count` records, and returns their values.
    public List<String> take(List<String> topics, int count) {
        var values = new ArrayList<String>();
        try (var member = member(address, group, 500)) {
            member.subscribe(topics);
            await().atMost(Duration.ofMinutes(2)).pollInSameThread().until(() -> {
                for (var record : member.poll(Duration.ofMillis(200))) {
                    values.add(record.value());
                    member.acknowledge(record);
                }
                member.commitSync();
                return values.size() >= count;
            });
        }
        return values;
    }

    static KafkaShareConsumer<String, String> member(String address, String group, int maxRecords) {
        return new KafkaShareConsumer<>(
                Map.<String, Object>of(
                        "bootstrap.servers",
                        address,
                        "group.id",
                        group,
                        "share.acknowledgement.mode",
                        "explicit",
                        "max.poll.records",
                        maxRecords,
                        "fetch.max.wait.ms",
                        100),
                new StringDeserializer(),
                new StringDeserializer());
    }

    private static <T> T join(KafkaFuture<T> answer) {
        return answer.toCompletionStage().toCompletableFuture().join();
    }

    @Override
    public void close() {
        admin.close();
    }
}
