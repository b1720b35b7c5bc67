package io.highwater.broker.server.rehearsal;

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
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/// Rehearses steady traffic: an idempotent producer writes single records and bursts of full batches, and a consumer
/// waits at the end of the log.
final class RehearsedTraffic {
    private static final String TOPIC = "traffic";
    private static final int PARTITIONS = 2;
    private static final int VALUE_BYTES = 1_000;
    private static final int ROUNDS_PER_BURST = 16;
    private static final int REQUESTS_IN_BURST = 5;
    private static final int RECORDS_IN_FULL_BATCH = 15;

    private final RehearsalClient client;
    private final Uuid topic;

    /// The next offset of each partition. With a single producer, it is also the next sequence number.
    private final int[] nextOffsets = new int[PARTITIONS];

    private int sessionId;
    private int sessionEpoch;

    /// @param replicas the replicas' node ids, starting with the node that the client is connected to
    RehearsedTraffic(RehearsalClient client, List<Integer> replicas) {
        this.client = client;
        this.topic = client.create(new CreateTopicsRequest.CreatableTopic()
                .name(TOPIC)
                .numPartitions(-1)
                .replicationFactor((short) -1)
                .assignments(IntStream.range(0, PARTITIONS)
                        .mapToObj(partition -> new CreateTopicsRequest.CreatableReplicaAssignment()
                                .partitionIndex(partition)
                                .brokerIds(replicas))
                        .toList()));
    }

    Uuid topic() {
        return topic;
    }

    void play(int round) {
        CompletableFuture<FetchResponse> read = fetch(500);
        ProduceRequest single = produce(1, 1);
        RehearsalClient.retry(
                () -> client.ask(ApiKey.PRODUCE, 13, single, ProduceResponse::read),
                answer -> answer.responses()
                        .getFirst()
                        .partitionResponses()
                        .getFirst()
                        .errorCode());
        release(single);
        sessionId = read.join().sessionId();
        if (round % ROUNDS_PER_BURST == ROUNDS_PER_BURST - 1) {
            burst();
            // Exercise a fetch that times out without records.
            fetch(1).join();
        }
    }

    private void burst() {
        var answers = new ArrayList<CompletableFuture<?>>();
        for (int number = 0; number < REQUESTS_IN_BURST; number++) {
            ProduceRequest request = produce(PARTITIONS, RECORDS_IN_FULL_BATCH);
            answers.add(client.send(ApiKey.PRODUCE, 13, request, ProduceResponse::read)
                    .whenComplete((_, _) -> release(request)));
        }
        answers.forEach(CompletableFuture::join);
    }

    private ProduceRequest produce(int partitions, int records) {
        return new ProduceRequest()
                .acks(Partition.ACKS_ALL)
                .timeoutMs(RehearsalClient.TIMEOUT_MS)
                .topicData(List.of(new ProduceRequest.TopicProduceData()
                        .topicId(topic)
                        .partitionData(IntStream.range(0, partitions)
                                .mapToObj(partition -> new ProduceRequest.PartitionProduceData()
                                        .index(partition)
                                        .records(new BufferRecords(batch(partition, records))))
                                .toList())));
    }

    private ByteBuf batch(int partition, int records) {
        var builder = new RecordBatchBuilder(Compression.NONE).producer(0, (short) 0, nextOffsets[partition]);
        for (int number = 0; number < records; number++) {
            builder.append(nextOffsets[partition]++, null, new byte[VALUE_BYTES]);
        }
        return builder.build(ByteBufAllocator.DEFAULT);
    }

    private static void release(ProduceRequest request) {
        for (var partition : request.topicData().getFirst().partitionData()) {
            if (partition.records() instanceof BufferRecords(ByteBuf batch)) {
                batch.release();
            }
        }
    }

    private CompletableFuture<FetchResponse> fetch(int maxWaitMs) {
        var request = new FetchRequest()
                .maxWaitMs(maxWaitMs)
                .minBytes(1)
                .sessionId(sessionId)
                .sessionEpoch(sessionEpoch++)
                .topics(List.of(new FetchRequest.FetchTopic()
                        .topicId(topic)
                        .partitions(List.of(new FetchRequest.FetchPartition()
                                .fetchOffset(nextOffsets[0])
                                .partitionMaxBytes(RehearsalClient.MAX_ANSWER_BYTES)))));
        return client.send(ApiKey.FETCH, 17, request, FetchResponse::read);
    }
}
