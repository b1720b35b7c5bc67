package io.highwater.broker.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufAllocatorMetricProvider;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the memory limit with many clients that start a large request and never finish it.
@Tag("full")
class RequestMemoryIT {
    private static final int LIMIT = 2 << 20;
    private static final int CLIENTS = 30;
    private static final int SENT_BYTES = 900_000;

    @TempDir
    Path directory;

    @Test
    void unfinishedRequestsTakeLittleMemoryAndHoldUpNoProducer() throws Exception {
        var clients = new ArrayList<RawClient>();
        try (var broker = new RunningBroker(
                        directory,
                        Map.of("socket.request.max.bytes", "1048576", "queued.max.request.bytes", "" + LIMIT));
                var producer = broker.producer(Map.of("linger.ms", 0))) {
            producer.send(new ProducerRecord<>("large", "")).get(20, TimeUnit.SECONDS);
            long before = usedBytes();

            for (int i = 0; i < CLIENTS; i++) {
                var client = new RawClient(broker.port());
                clients.add(client);
                Thread.ofVirtual().start(() -> beginLargeRequest(client));
            }

            for (int i = 0; i < 10; i++) {
                producer.send(new ProducerRecord<>("large", "x".repeat(500_000)))
                        .get(20, TimeUnit.SECONDS);
                assertThat(usedBytes() - before).isLessThan(LIMIT + CLIENTS * 2 * 65_536L + (4 << 20));
            }
        } finally {
            for (RawClient client : clients) {
                client.close();
            }
        }
    }

    private static void beginLargeRequest(RawClient client) {
        ByteBuf begin = Unpooled.buffer(SENT_BYTES).writeInt(1_000_000).writeZero(SENT_BYTES - 4);
        try {
            client.write(begin);
        } catch (IOException _) {
            // The broker has closed the connection.
        }
    }

    private static long usedBytes() {
        var metric = ((ByteBufAllocatorMetricProvider) ByteBufAllocator.DEFAULT).metric();
        return metric.usedDirectMemory() + metric.usedHeapMemory();
    }
}
