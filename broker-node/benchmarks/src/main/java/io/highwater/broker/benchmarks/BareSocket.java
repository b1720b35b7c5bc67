package io.highwater.broker.benchmarks;

import io.highwater.broker.benchmarks.Turns.Turn;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.RequestHeader;

/// Requests without a client library, whose threads take as long as the broker. Plain text only.
final class BareSocket {
    /// The last one that names topics.
    private static final short PRODUCE_VERSION = 12;

    private static final int REQUESTS = 1_000;
    private static final long PERIOD_NS = 2_000_000;

    private BareSocket() {}

    /// The median time from a request with one record of 1 KiB to its answer, with acks=all, at 500 a second.
    static double acknowledgementMs(Turn turn, String topic)
            throws IOException, InterruptedException, ExecutionException {
        ProduceRequest request = produce(topic);
        byte[] frame = frame(request);
        Node leader = leader(turn, topic);
        var ms = new double[REQUESTS];
        try (var socket = new Socket(leader.host(), leader.port())) {
            socket.setTcpNoDelay(true);
            var answers = new DataInputStream(socket.getInputStream());
            for (int number = 0; number < REQUESTS; number++) {
                long beginNs = System.nanoTime();
                socket.getOutputStream().write(frame);
                byte[] answer = answers.readNBytes(answers.readInt());
                ms[number] = (System.nanoTime() - beginNs) / 1e6;
                AbstractResponse.parseResponse(ByteBuffer.wrap(answer), header(request))
                        .errorCounts()
                        .keySet()
                        .forEach(Errors::maybeThrow);
                SteadyRate.sleepUntil(beginNs + PERIOD_NS);
            }
        }
        Arrays.sort(ms);
        return ms[REQUESTS / 2];
    }

    /// With its header and size.
    static byte[] frame(AbstractRequest request) {
        ByteBuffer frame = request.serializeWithHeader(header(request));
        return ByteBuffer.allocate(Integer.BYTES + frame.remaining())
                .putInt(frame.remaining())
                .put(frame)
                .array();
    }

    private static RequestHeader header(AbstractRequest request) {
        return new RequestHeader(request.apiKey(), request.version(), "bare-socket", 0);
    }

    private static ProduceRequest produce(String topic) {
        var record = new SimpleRecord(System.currentTimeMillis(), new byte[FullSpeed.RECORD_BYTES]);
        var data = new ProduceRequestData().setAcks((short) -1).setTimeoutMs(30_000);
        data.topicData()
                .add(new ProduceRequestData.TopicProduceData()
                        .setName(topic)
                        .setPartitionData(List.of(new ProduceRequestData.PartitionProduceData()
                                .setRecords(MemoryRecords.withRecords(Compression.NONE, record)))));
        return new ProduceRequest(data, PRODUCE_VERSION);
    }

    private static Node leader(Turn turn, String topic) throws InterruptedException, ExecutionException {
        try (var admin = Admin.create(turn.client())) {
            return admin.describeTopics(List.of(topic))
                    .allTopicNames()
                    .get()
                    .values()
                    .iterator()
                    .next()
                    .partitions()
                    .getFirst()
                    .leader();
        }
    }
}
