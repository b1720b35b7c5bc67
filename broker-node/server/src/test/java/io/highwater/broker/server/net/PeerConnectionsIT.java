package io.highwater.broker.server.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.protocol.message.CreateTopicsRequest;
import io.highwater.broker.protocol.message.CreateTopicsResponse;
import io.highwater.broker.protocol.message.FetchRequest;
import io.highwater.broker.protocol.message.FetchResponse;
import io.highwater.broker.protocol.message.MetadataRequest;
import io.highwater.broker.protocol.message.MetadataResponse;
import io.highwater.broker.protocol.message.ProduceRequest;
import io.highwater.broker.protocol.message.ProduceResponse;
import io.highwater.broker.protocol.record.Compression;
import io.highwater.broker.protocol.record.RecordBatchBuilder;
import io.highwater.broker.protocol.wire.BufferRecords;
import io.highwater.broker.protocol.wire.Message;
import io.highwater.broker.server.Broker;
import io.highwater.broker.server.config.BrokerConfig;
import io.highwater.broker.server.runtime.peer.Peer;
import io.highwater.broker.server.runtime.peer.PeerRequest;
import io.highwater.broker.server.runtime.peer.PeerUnavailableException;
import io.highwater.broker.server.runtime.shard.EventLoops;
import io.highwater.broker.server.runtime.shard.Shard;
import io.highwater.testing.ports.ReservedPorts;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests inter-node requests against a broker's normal listener.
@Tag("full")
class PeerConnectionsIT {
    private static final int TIMEOUT_MS = 20_000;

    private final EventLoops loops = new EventLoops(2);
    private final Shard home = loops.shards().all().getLast();
    private final PeerConnections peers = new PeerConnections(loops, "node-7", 10_000_000);
    private final LinkedBlockingQueue<Peer> disconnected = new LinkedBlockingQueue<>();
    private Broker broker;
    private Peer peer;

    @BeforeEach
    void start(@TempDir Path directory) {
        broker = Broker.start(BrokerConfig.of(Map.of(
                "listeners",
                "PLAINTEXT://127.0.0.1:" + ReservedPorts.take(),
                "log.dirs",
                directory.toString(),
                "highwater.http.port",
                "-1")));
        peer = new Peer(0, "localhost", broker.listeners().getFirst().port());
        peers.onDisconnected(disconnected::add);
    }

    @AfterEach
    void stop() {
        peers.close();
        broker.close();
        loops.close();
    }

    @Test
    void manyQuestionsAreAnsweredEachWithItsOwnAnswer() throws Exception {
        List<CompletableFuture<CreateTopicsResponse>> created = List.of("a", "b", "c", "d").stream()
                .map(name -> ask(createTopic(name)).toCompletableFuture())
                .toList();

        for (int index = 0; index < created.size(); index++) {
            var topic = created.get(index)
                    .get(TIMEOUT_MS, TimeUnit.MILLISECONDS)
                    .topics()
                    .getFirst();
            assertThat(topic.name()).isEqualTo("abcd".substring(index, index + 1));
            assertThat(topic.errorCode()).isZero();
        }
    }

    @Test
    void answersArriveOnTheShardThatAsked() throws Exception {
        var wasHome = new CompletableFuture<Boolean>();

        ask(metadata()).whenComplete((_, _) -> wasHome.complete(home.isCurrent()));

        assertThat(wasHome.get(TIMEOUT_MS, TimeUnit.MILLISECONDS)).isTrue();
    }

    @Test
    void aFetchThatWaitsHoldsUpNobodyAndBringsTheRecords() throws Exception {
        Uuid topic = ask(createTopic("t"))
                .toCompletableFuture()
                .get(TIMEOUT_MS, TimeUnit.MILLISECONDS)
                .topics()
                .getFirst()
                .topicId();
        var fetched = new CompletableFuture<String>();

        home.execute(() -> ask(fetch(topic)).whenComplete((answer, _) -> fetched.complete(text(answer))));
        ask(metadata()).toCompletableFuture().get(TIMEOUT_MS, TimeUnit.MILLISECONDS);

        assertThat(fetched).isNotDone();
        ask(produce(topic, "hello")).toCompletableFuture().get(TIMEOUT_MS, TimeUnit.MILLISECONDS);
        assertThat(fetched.get(TIMEOUT_MS, TimeUnit.MILLISECONDS)).contains("hello");
    }

    @Test
    void aNodeThatDiesIsNoticedAtOnce() throws Exception {
        ask(metadata()).toCompletableFuture().get(TIMEOUT_MS, TimeUnit.MILLISECONDS);

        broker.close();

        assertThat(disconnected.poll(TIMEOUT_MS, TimeUnit.MILLISECONDS)).isEqualTo(peer);
        assertThatThrownBy(() -> ask(metadata()).toCompletableFuture().get(TIMEOUT_MS, TimeUnit.MILLISECONDS))
                .isInstanceOf(ExecutionException.class)
                .cause()
                .isInstanceOf(PeerUnavailableException.class)
                .hasMessageContaining("cannot be reached");
    }

    @Test
    void aSilentNodeCostsTheTimeOfTheQuestionOnly() throws IOException {
        try (var silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var mute = new Peer(1, "127.0.0.1", silent.getLocalPort());
            var request =
                    new PeerRequest<>(ApiKey.METADATA, (short) 12, new MetadataRequest(), MetadataResponse::read, 50);

            assertThatThrownBy(() ->
                            peers.ask(home, mute, request).toCompletableFuture().get(TIMEOUT_MS, TimeUnit.MILLISECONDS))
                    .cause()
                    .isInstanceOf(PeerUnavailableException.class)
                    .hasMessageContaining("node 1")
                    .hasMessageContaining("did not answer METADATA within 50 ms");
        }
        assertThat(disconnected).isEmpty();
    }

    private <R extends Message> CompletionStage<R> ask(PeerRequest<R> request) {
        return peers.ask(home, peer, request);
    }

    private static PeerRequest<MetadataResponse> metadata() {
        return new PeerRequest<>(
                ApiKey.METADATA, (short) 12, new MetadataRequest(), MetadataResponse::read, TIMEOUT_MS);
    }

    private static PeerRequest<CreateTopicsResponse> createTopic(String name) {
        var topic = new CreateTopicsRequest.CreatableTopic()
                .name(name)
                .numPartitions(1)
                .replicationFactor((short) 1);
        return new PeerRequest<>(
                ApiKey.CREATE_TOPICS,
                (short) 7,
                new CreateTopicsRequest().topics(List.of(topic)).timeoutMs(TIMEOUT_MS),
                CreateTopicsResponse::read,
                TIMEOUT_MS);
    }

    private static PeerRequest<FetchResponse> fetch(Uuid topic) {
        var partition = new FetchRequest.FetchPartition().partition(0).partitionMaxBytes(100_000);
        var request = new FetchRequest()
                .maxWaitMs(TIMEOUT_MS)
                .minBytes(1)
                .topics(List.of(new FetchRequest.FetchTopic().topicId(topic).partitions(List.of(partition))));
        return new PeerRequest<>(ApiKey.FETCH, (short) 15, request, FetchResponse::read, TIMEOUT_MS);
    }

    private static PeerRequest<ProduceResponse> produce(Uuid topic, String value) {
        ByteBuf batch = new RecordBatchBuilder(Compression.NONE)
                .append(System.currentTimeMillis(), null, value.getBytes(StandardCharsets.UTF_8))
                .build(ByteBufAllocator.DEFAULT);
        var partition = new ProduceRequest.PartitionProduceData().index(0).records(new BufferRecords(batch));
        var request = new ProduceRequest()
                .acks((short) -1)
                .timeoutMs(TIMEOUT_MS)
                .topicData(List.of(
                        new ProduceRequest.TopicProduceData().topicId(topic).partitionData(List.of(partition))));
        return new PeerRequest<>(ApiKey.PRODUCE, (short) 13, request, ProduceResponse::read, TIMEOUT_MS);
    }

    private static String text(FetchResponse answer) {
        var records = (BufferRecords)
                answer.responses().getFirst().partitions().getFirst().records();
        return records.buffer().toString(StandardCharsets.ISO_8859_1);
    }
}
