package io.highwater.broker.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.OffsetFetchRequest;
import io.highwater.broker.protocol.message.OffsetFetchRequest.OffsetFetchRequestTopic;
import io.highwater.broker.protocol.message.OffsetFetchResponse;
import io.highwater.broker.protocol.message.OffsetFetchResponse.OffsetFetchResponsePartition;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests OffsetFetch up to version 7, which has a single group at the top level of the request.
@Tag("full")
class OldOffsetFetchIT {
    @TempDir
    private Path directory;

    @Test
    void version7ReturnsTheOffsetsAtTheTopLevel() throws Exception {
        try (var broker = new RunningBroker(directory);
                var admin = broker.admin();
                var consumer = broker.consumer(Map.of("group.id", "group"))) {
            admin.createTopics(List.of(new NewTopic("events", 2, (short) 1)))
                    .all()
                    .get();
            consumer.commitSync(Map.of(new TopicPartition("events", 0), new OffsetAndMetadata(10)));

            var response = fetch(broker, (short) 7);

            assertThat(response.topics().getFirst().partitions())
                    .extracting(OffsetFetchResponsePartition::committedOffset)
                    .containsExactly(10L, -1L);
        }
    }

    /// No broker is a coordinator before the first FindCoordinator has created the offsets topic.
    @Test
    void onlyVersion1RepeatsTheGroupsErrorInEachPartition() throws IOException {
        try (var broker = new RunningBroker(directory)) {
            var version1 = fetch(broker, (short) 1);
            var version2 = fetch(broker, (short) 2);

            assertThat(version1.topics().getFirst().partitions())
                    .extracting(partition -> ErrorCode.of(partition.errorCode()))
                    .containsExactly(ErrorCode.NOT_COORDINATOR, ErrorCode.NOT_COORDINATOR);
            assertThat(ErrorCode.of(version2.errorCode())).isEqualTo(ErrorCode.NOT_COORDINATOR);
            assertThat(version2.topics()).isEmpty();
        }
    }

    private static OffsetFetchResponse fetch(RunningBroker broker, short version) throws IOException {
        var topic = new OffsetFetchRequestTopic().name("events").partitionIndexes(List.of(0, 1));
        try (var client = new RawClient(broker.port())) {
            client.send(
                    ApiKey.OFFSET_FETCH,
                    version,
                    1,
                    new OffsetFetchRequest().groupId("group").topics(List.of(topic)));
            return OffsetFetchResponse.read(
                    client.receive(1, ApiKey.OFFSET_FETCH.responseHeaderVersion(version)), version);
        }
    }
}
