package io.highwater.broker.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.protocol.message.ApiVersionsRequest;
import io.highwater.broker.protocol.message.ApiVersionsResponse;
import io.highwater.broker.protocol.message.DescribeQuorumRequest;
import io.highwater.broker.protocol.message.FetchRequest;
import io.highwater.broker.protocol.message.FindCoordinatorRequest;
import io.highwater.broker.protocol.message.ListOffsetsRequest;
import io.highwater.broker.protocol.message.MetadataRequest;
import io.highwater.broker.protocol.message.OffsetFetchRequest;
import io.highwater.broker.protocol.wire.Message;
import io.highwater.broker.protocol.wire.MessageReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Whatever is announced is answered: every API in every version, in a form that its own reader understands to the last
/// byte.
@Tag("full")
class EveryVersionIT {
    private static final String MESSAGES = "io.highwater.broker.protocol.message.";
    private static final String TOPIC = "versions";
    private static final short FIRST_PRODUCE_VERSION = 3;
    private static final short FIRST_METADATA_BY_ID = 10;
    private static final short FIRST_FETCH_BY_ID = 13;

    @TempDir
    Path directory;

    @Test
    void everyAnnouncedVersionIsAnsweredReadably() throws IOException, ReflectiveOperationException {
        try (var cluster = RunningCluster.withOwnController(directory, 1, Map.of());
                var client = new RawClient(cluster.port(1));
                var node = new RawClient(cluster.port(RunningCluster.CONTROLLER))) {
            createTopic(client);

            askEverything(client, true);
            askEverything(node, false);
        }
    }

    private static void askEverything(RawClient client, boolean isBroker)
            throws IOException, ReflectiveOperationException {
        client.send(ApiKey.API_VERSIONS, (short) 0, 1, new ApiVersionsRequest());
        var announced = ApiVersionsResponse.read(client.receive(1, (short) 0), (short) 0);
        for (ApiVersionsResponse.ApiVersion api : announced.apiKeys()) {
            ApiKey key = ApiKey.of(api.apiKey()).orElseThrow();
            // The controller's log is named by its id, which older fetches cannot do.
            boolean isOfQuorum = key == ApiKey.FETCH && !isBroker;
            for (short version = isOfQuorum ? FIRST_FETCH_BY_ID : lowest(key, api);
                    version <= api.maxVersion();
                    version++) {
                ask(client, key, version, isOfQuorum ? fetchOfQuorum() : request(key, version));
            }
        }
    }

    private static FetchRequest fetchOfQuorum() {
        return new FetchRequest()
                .topics(List.of(new FetchRequest.FetchTopic()
                        .topicId(new Uuid(0, 1))
                        .partitions(List.of(new FetchRequest.FetchPartition()))));
    }

    private static short lowest(ApiKey key, ApiVersionsResponse.ApiVersion api) {
        return key == ApiKey.PRODUCE ? FIRST_PRODUCE_VERSION : api.minVersion();
    }

    private static void createTopic(RawClient client) throws IOException {
        var request = new MetadataRequest().topics(new ArrayList<>());
        List<MetadataRequest.MetadataRequestTopic> topics =
                new ArrayList<>(List.of(new MetadataRequest.MetadataRequestTopic().name(TOPIC)));
        client.send(ApiKey.METADATA, (short) 9, 1, request.topics(topics));
        client.receive(1, (short) 1);
    }

    private static void ask(RawClient client, ApiKey key, short version, Message request)
            throws IOException, ReflectiveOperationException {
        client.send(key, version, version, request);

        MessageReader answer = client.receive(version, key.responseHeaderVersion(version));

        Class.forName(MESSAGES + key.apiName() + "Response")
                .getMethod("read", MessageReader.class, short.class)
                .invoke(null, answer, version);
        assertThat(answer.remaining()).as("%s version %s", key, version).isZero();
    }

    private static Message request(ApiKey key, short version) throws ReflectiveOperationException {
        return switch (key) {
            case PRODUCE -> ((io.highwater.broker.protocol.message.ProduceRequest) empty(key)).acks((short) 1);
            case METADATA -> {
                // The answer for an unknown id has no name, which only later versions can leave out.
                var topic = new MetadataRequest.MetadataRequestTopic().name(TOPIC);
                yield new MetadataRequest()
                        .topics(List.of(version >= FIRST_METADATA_BY_ID ? topic.topicId(new Uuid(7, 7)) : topic));
            }
            case LIST_OFFSETS -> {
                var topic = new ListOffsetsRequest.ListOffsetsTopic().name(TOPIC);
                topic.partitions()
                        .add(new ListOffsetsRequest.ListOffsetsPartition()
                                .partitionIndex(0)
                                .timestamp(-1));
                var request = new ListOffsetsRequest().replicaId(-1);
                request.topics().add(topic);
                yield request;
            }
            case FIND_COORDINATOR ->
                version >= 4
                        ? new FindCoordinatorRequest().coordinatorKeys(new ArrayList<>(List.of("group")))
                        : new FindCoordinatorRequest().key("group");
            case OFFSET_FETCH -> {
                if (version < 8) {
                    yield new OffsetFetchRequest().groupId("group");
                }
                var request = new OffsetFetchRequest();
                request.groups()
                        .add(new OffsetFetchRequest.OffsetFetchRequestGroup()
                                .groupId("group")
                                .topics(null));
                yield request;
            }
            case DESCRIBE_QUORUM ->
                new DescribeQuorumRequest()
                        .topics(List.of(new DescribeQuorumRequest.TopicData()
                                .topicName("__cluster_metadata")
                                .partitions(List.of(new DescribeQuorumRequest.PartitionData()))));
            case API_VERSIONS ->
                new ApiVersionsRequest().clientSoftwareName("test").clientSoftwareVersion("1");
            default -> empty(key);
        };
    }

    private static Message empty(ApiKey key) throws ReflectiveOperationException {
        return (Message) Class.forName(MESSAGES + key.apiName() + "Request")
                .getConstructor()
                .newInstance();
    }
}
