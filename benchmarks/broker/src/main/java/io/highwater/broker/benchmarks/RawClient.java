package io.highwater.broker.benchmarks;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.RequestHeader;

/// Sends requests to one partition's leader without the Kafka client, whose threads take as much time as the broker.
/// Produces 1 KiB records with acks=all. Supports only plaintext listeners.
final class RawClient implements RawRequests.Client {
    /// The last version in which Produce and Fetch identify topics by name.
    private static final short VERSION = 12;

    /// Value size that makes a record, including its framing, just under 1 KiB.
    private static final int VALUE_BYTES = FullSpeed.RECORD_BYTES - 14;

    private static final int TIMED_REQUESTS = 1_000;
    private static final long PERIOD_NS = 2_000_000;

    private final TopicPartition partition;
    private final FramedSocket socket;

    RawClient(Admin admin, TopicPartition partition) throws IOException, InterruptedException, ExecutionException {
        Node leader = admin.describeTopics(List.of(partition.topic()))
                .allTopicNames()
                .get()
                .values()
                .iterator()
                .next()
                .partitions()
                .get(partition.partition())
                .leader();
        this.partition = partition;
        this.socket = new FramedSocket(SocketChannel.open(new InetSocketAddress(leader.host(), leader.port())));
    }

    /// Returns the median latency of single-record produce requests, sent at 500 per second.
    double acknowledgementMs() throws IOException {
        ProduceRequest request = produceRequest(FullSpeed.RECORD_BYTES);
        var frame = ByteBuffer.wrap(frame(request));
        var ms = new double[TIMED_REQUESTS];
        for (int number = 0; number < ms.length; number++) {
            long beginNs = System.nanoTime();
            socket.send(frame);
            ByteBuffer answer = socket.receive();
            ms[number] = (System.nanoTime() - beginNs) / 1e6;
            parse(request, answer);
            SteadyRate.sleepUntil(beginNs + PERIOD_NS);
        }
        Arrays.sort(ms);
        return ms[ms.length / 2];
    }

    @Override
    public long produce(int batchBytes, long untilNs) throws IOException {
        ProduceRequest request = produceRequest(batchBytes);
        byte[] bytes = frame(request);
        var frame = ByteBuffer.allocateDirect(bytes.length).put(bytes);
        return batchBytes * socket.repeat(frame, untilNs, answer -> parse(request, answer));
    }

    @Override
    public long fetch(int maxBytes, long untilNs) throws IOException {
        long bytes = 0;
        for (long offset = 0; System.nanoTime() - untilNs < 0; ) {
            FetchRequest request = fetchRequest(offset, maxBytes);
            socket.send(ByteBuffer.wrap(frame(request)));
            var answer = (FetchResponse) parse(request, socket.receive());
            var fetched = answer.data().responses().getFirst().partitions().getFirst();
            for (var batch : FetchResponse.recordsOrFail(fetched).batches()) {
                bytes += batch.sizeInBytes();
                offset = batch.nextOffset() % fetched.highWatermark();
            }
        }
        return bytes;
    }

    /// Serializes the request with its header and size prefix.
    static byte[] frame(AbstractRequest request) {
        ByteBuffer frame = request.serializeWithHeader(header(request));
        return ByteBuffer.allocate(Integer.BYTES + frame.remaining())
                .putInt(frame.remaining())
                .put(frame)
                .array();
    }

    private static RequestHeader header(AbstractRequest request) {
        return new RequestHeader(request.apiKey(), request.version(), "raw-client", 0);
    }

    private static AbstractResponse parse(AbstractRequest request, ByteBuffer answer) {
        var response = AbstractResponse.parseResponse(answer, header(request));
        response.errorCounts().keySet().forEach(Errors::maybeThrow);
        return response;
    }

    private ProduceRequest produceRequest(int batchBytes) {
        var records = new SimpleRecord[batchBytes / FullSpeed.RECORD_BYTES];
        Arrays.fill(records, new SimpleRecord(System.currentTimeMillis(), new byte[VALUE_BYTES]));
        var data = new ProduceRequestData().setAcks((short) -1).setTimeoutMs(30_000);
        data.topicData()
                .add(new ProduceRequestData.TopicProduceData()
                        .setName(partition.topic())
                        .setPartitionData(List.of(new ProduceRequestData.PartitionProduceData()
                                .setIndex(partition.partition())
                                .setRecords(MemoryRecords.withRecords(Compression.NONE, records)))));
        return new ProduceRequest(data, VERSION);
    }

    private FetchRequest fetchRequest(long offset, int maxBytes) {
        var wanted = new FetchRequest.PartitionData(Uuid.ZERO_UUID, offset, -1, maxBytes, Optional.empty());
        return FetchRequest.Builder.forConsumer(VERSION, 500, 1, Map.of(partition, wanted))
                .build(VERSION);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
