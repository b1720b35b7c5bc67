package io.highwater.broker.server.rehearsal;

import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.protocol.message.CreateTopicsRequest;
import io.highwater.broker.protocol.message.FetchRequest;
import io.highwater.broker.protocol.message.FetchResponse;
import io.highwater.broker.protocol.message.ListOffsetsRequest;
import io.highwater.broker.protocol.message.ListOffsetsResponse;
import io.highwater.broker.protocol.message.ProduceRequest;
import io.highwater.broker.protocol.message.ProduceResponse;
import io.highwater.broker.protocol.record.Compression;
import io.highwater.broker.protocol.record.RecordBatchBuilder;
import io.highwater.broker.protocol.wire.BufferRecords;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.util.List;
import java.util.stream.IntStream;

/// Rehearses the load right after startup: a client produces to and fetches from many partitions.
final class RehearsedStart {
    /// Enough partitions for the JIT to treat per-partition code as hot.
    private static final int PARTITIONS = 300;

    private static final String TOPIC = "rehearsal";
    private static final long LATEST = -1;

    private RehearsedStart() {}

    static void run(RehearsalClient client) {
        Uuid topic = client.create(new CreateTopicsRequest.CreatableTopic()
                .name(TOPIC)
                .numPartitions(PARTITIONS)
                .replicationFactor((short) 1));
        ByteBuf batch = new RecordBatchBuilder(Compression.NONE)
                .append(0, null, new byte[100])
                .build(ByteBufAllocator.DEFAULT);
        client.ask(ApiKey.PRODUCE, 13, toEach(topic, batch), ProduceResponse::read);
        batch.release();
        client.ask(ApiKey.LIST_OFFSETS, 10, ends(), ListOffsetsResponse::read);
        client.ask(ApiKey.FETCH, 13, fetch(topic), FetchResponse::read);
    }

    private static ProduceRequest toEach(Uuid topic, ByteBuf batch) {
        return new ProduceRequest()
                .acks((short) -1)
                .timeoutMs(RehearsalClient.TIMEOUT_MS)
                .topicData(List.of(new ProduceRequest.TopicProduceData()
                        .topicId(topic)
                        .partitionData(IntStream.range(0, PARTITIONS)
                                .mapToObj(partition -> new ProduceRequest.PartitionProduceData()
                                        .index(partition)
                                        .records(new BufferRecords(batch)))
                                .toList())));
    }

    private static ListOffsetsRequest ends() {
        return new ListOffsetsRequest()
                .replicaId(-1)
                .topics(List.of(new ListOffsetsRequest.ListOffsetsTopic()
                        .name(TOPIC)
                        .partitions(IntStream.range(0, PARTITIONS)
                                .mapToObj(partition -> new ListOffsetsRequest.ListOffsetsPartition()
                                        .partitionIndex(partition)
                                        .timestamp(LATEST))
                                .toList())));
    }

    private static FetchRequest fetch(Uuid topic) {
        return new FetchRequest()
                .maxWaitMs(0)
                .minBytes(1)
                .topics(List.of(new FetchRequest.FetchTopic()
                        .topicId(topic)
                        .partitions(IntStream.range(0, PARTITIONS)
                                .mapToObj(partition -> new FetchRequest.FetchPartition()
                                        .partition(partition)
                                        .partitionMaxBytes(RehearsalClient.MAX_ANSWER_BYTES))
                                .toList())));
    }
}
