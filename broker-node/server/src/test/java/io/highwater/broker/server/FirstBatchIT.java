package io.highwater.broker.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.protocol.message.CreateTopicsRequest;
import io.highwater.broker.protocol.message.CreateTopicsResponse;
import io.highwater.broker.protocol.message.ProduceRequest;
import io.highwater.broker.protocol.message.ProduceResponse;
import io.highwater.broker.protocol.record.Compression;
import io.highwater.broker.protocol.record.RecordBatchBuilder;
import io.highwater.broker.protocol.wire.BufferRecords;
import io.highwater.broker.server.config.BrokerConfig;
import io.highwater.testing.ports.ReservedPorts;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A leader hears of a new topic between the first and the second batch of an idempotent producer.
@Tag("full")
class FirstBatchIT {
    private static final short BY_TOPIC_ID = 13;

    /// Nothing passes between the nodes while it is held.
    private final ReentrantLock cable = new ReentrantLock();

    @ParameterizedTest
    @ValueSource(shorts = {12, BY_TOPIC_ID})
    void theFirstBatchIsTheFirstInTheLog(short version, @TempDir Path directory) throws Exception {
        int controllerPort = ReservedPorts.take();
        try (var gate = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            Thread.startVirtualThread(() -> forward(gate, controllerPort));
            try (var _ = start(
                            directory,
                            1,
                            "controller",
                            "CONTROLLER://127.0.0.1:" + controllerPort,
                            gate.getLocalPort());
                    var broker = start(directory, 2, "broker", "PLAINTEXT://127.0.0.1:0", gate.getLocalPort());
                    var operator = new RawClient(controllerPort);
                    var producer = new RawClient(broker.listeners().getFirst().port())) {
                Uuid topicId;
                cable.lock();
                try {
                    topicId = create(operator);
                    assertThat(produce(producer, version, topicId, 0).isRetriable())
                            .isTrue();
                } finally {
                    cable.unlock();
                }

                assertThat(await().atMost(Duration.ofSeconds(30))
                                .until(
                                        () -> produce(producer, version, topicId, 1),
                                        error -> !error.isRetriable()
                                                || error == ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER))
                        .isEqualTo(ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER);
                await().atMost(Duration.ofSeconds(30))
                        .until(() -> produce(producer, version, topicId, 0) == ErrorCode.NONE);
                assertThat(produce(producer, version, topicId, 1)).isEqualTo(ErrorCode.NONE);
            }
        }
    }

    private static Broker start(Path directory, int id, String role, String listeners, int quorumPort) {
        return Broker.start(BrokerConfig.of(Map.of(
                "node.id",
                Integer.toString(id),
                "process.roles",
                role,
                "listeners",
                listeners,
                "controller.listener.names",
                "CONTROLLER",
                "controller.quorum.voters",
                "1@127.0.0.1:" + quorumPort,
                "broker.session.timeout.ms",
                "60000",
                "log.dirs",
                directory.resolve(role).toString(),
                "highwater.http.port",
                "-1")));
    }

    private static Uuid create(RawClient operator) throws IOException {
        var topic = new CreateTopicsRequest.CreatableTopic()
                .name("new")
                .numPartitions(1)
                .replicationFactor((short) 1);
        operator.send(ApiKey.CREATE_TOPICS, (short) 7, 1, new CreateTopicsRequest().topics(List.of(topic)));
        return CreateTopicsResponse.read(operator.receive(1, (short) 1), (short) 7)
                .topics()
                .getFirst()
                .topicId();
    }

    private static ErrorCode produce(RawClient producer, short version, Uuid topicId, int sequence) throws IOException {
        ByteBuf batch = new RecordBatchBuilder(Compression.NONE)
                .producer(7, (short) 0, sequence)
                .append(1, null, new byte[1])
                .build(UnpooledByteBufAllocator.DEFAULT);
        var topic = new ProduceRequest.TopicProduceData()
                .name("new")
                .topicId(topicId)
                .partitionData(List.of(new ProduceRequest.PartitionProduceData().records(new BufferRecords(batch))));
        producer.send(
                ApiKey.PRODUCE,
                version,
                1,
                new ProduceRequest().acks((short) -1).timeoutMs(10_000).topicData(List.of(topic)));
        var answer = ProduceResponse.read(producer.receive(1, (short) 1), version);
        return ErrorCode.of(
                answer.responses().getFirst().partitionResponses().getFirst().errorCode());
    }

    private void forward(ServerSocket gate, int port) {
        try {
            while (true) {
                Socket near = gate.accept();
                var far = new Socket(InetAddress.getLoopbackAddress(), port);
                Thread.startVirtualThread(() -> pump(near, far));
                Thread.startVirtualThread(() -> pump(far, near));
            }
        } catch (IOException _) {
            // The test is over.
        }
    }

    private void pump(Socket from, Socket to) {
        var bytes = new byte[16 * 1024];
        try (from;
                to) {
            for (int count = from.getInputStream().read(bytes);
                    count > 0;
                    count = from.getInputStream().read(bytes)) {
                cable.lock();
                cable.unlock();
                to.getOutputStream().write(bytes, 0, count);
            }
        } catch (IOException _) {
            // A node has closed the connection.
        }
    }
}
