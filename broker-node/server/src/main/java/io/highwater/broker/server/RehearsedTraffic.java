package io.highwater.broker.server;

import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.protocol.message.CreateTopicsRequest;
import io.highwater.broker.protocol.message.FetchRequest;
import io.highwater.broker.protocol.message.FetchResponse;
import io.highwater.broker.protocol.message.ProduceRequest;
import io.highwater.broker.protocol.message.ProduceResponse;
import io.highwater.broker.protocol.record.Compression;
import io.highwater.broker.protocol.record.RecordBatchBuilder;
import io.highwater.broker.protocol.wire.BufferRecords;
import io.highwater.broker.server.runtime.partition.Partition;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// The daily work of a cluster: an idempotent producer writes to a replicated partition, and a consumer waits at its
/// end.
final class RehearsedTraffic {
    /// Enough to load and link the code. Thousands of rounds gave no quicker warm-up.
    private static final int ROUNDS = 20;

    /// With its header, each batch is worth an entry in the index.
    private static final int VALUE_BYTES = 4_096;

    private final RehearsalClient client;
    private final Uuid topic;
    private int sessionId;

    private RehearsedTraffic(RehearsalClient client, Uuid topic) {
        this.client = client;
        this.topic = topic;
    }

    /// @param replicas node ids, that of the client's node first
    static void run(RehearsalClient client, List<Integer> replicas) {
        Uuid topic = client.create(new CreateTopicsRequest.CreatableTopic()
                .name("traffic")
                .numPartitions(-1)
                .replicationFactor((short) -1)
                .assignments(List.of(new CreateTopicsRequest.CreatableReplicaAssignment().brokerIds(replicas))));
        var traffic = new RehearsedTraffic(client, topic);
        for (int round = 0; round < ROUNDS; round++) {
            traffic.play(round);
        }
    }

    private void play(int round) {
        CompletableFuture<FetchResponse> read = client.send(ApiKey.FETCH, 17, fetch(round), FetchResponse::read);
        ByteBuf batch = new RecordBatchBuilder(Compression.NONE)
                .producer(0, (short) 0, round)
                .append(round, null, new byte[VALUE_BYTES])
                .build(ByteBufAllocator.DEFAULT);
        RehearsalClient.retry(
                () -> client.ask(ApiKey.PRODUCE, 13, produce(batch), ProduceResponse::read),
                answer -> answer.responses()
                        .getFirst()
                        .partitionResponses()
                        .getFirst()
                        .errorCode());
        batch.release();
        sessionId = read.join().sessionId();
    }

    private ProduceRequest produce(ByteBuf batch) {
        return new ProduceRequest()
                .acks(Partition.ACKS_ALL)
                .timeoutMs(RehearsalClient.PATIENCE_MS)
                .topicData(List.of(new ProduceRequest.TopicProduceData()
                        .topicId(topic)
                        .partitionData(
                                List.of(new ProduceRequest.PartitionProduceData().records(new BufferRecords(batch))))));
    }

    private FetchRequest fetch(int round) {
        return new FetchRequest()
                .maxWaitMs(500)
                .minBytes(1)
                .sessionId(sessionId)
                .sessionEpoch(round)
                .topics(List.of(new FetchRequest.FetchTopic()
                        .topicId(topic)
                        .partitions(List.of(new FetchRequest.FetchPartition()
                                .fetchOffset(round)
                                .partitionMaxBytes(RehearsalClient.MAX_ANSWER_BYTES)))));
    }
}
