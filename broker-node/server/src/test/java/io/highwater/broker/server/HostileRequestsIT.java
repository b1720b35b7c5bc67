package io.highwater.broker.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.message.ApiVersionsRequest;
import io.highwater.broker.protocol.message.ApiVersionsResponse;
import io.highwater.broker.protocol.message.ProduceRequest;
import io.highwater.broker.protocol.wire.Message;
import io.highwater.broker.protocol.wire.UnsupportedFieldException;
import io.netty.buffer.ByteBuf;
import java.io.EOFException;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Thousands of random requests to every API, some with damaged bytes. Each is answered or refused at once, and another
/// client does not notice. Afterwards they take no memory any more.
///
/// `-Dhostile.requests=1000000` runs for longer, `-Dhostile.seed=N` sends other requests.
@Tag("full")
class HostileRequestsIT {
    private static final int REQUESTS = Integer.getInteger("hostile.requests", 3_000);
    private static final long SEED = Long.getLong("hostile.seed", 1);
    private static final Duration AT_ONCE = Duration.ofMillis(Long.getLong("hostile.limit.ms", 5_000));
    private static final String UNTOUCHED = "untouched";
    /// For the topics, groups and producers that random requests bring into being. A request may have 100 MiB.
    private static final long MARGIN = 32 * 1024 * 1024;

    /// They wait for other clients, for as long as the request allows.
    private static final Set<ApiKey> WAITING = EnumSet.of(ApiKey.FETCH, ApiKey.JOIN_GROUP, ApiKey.SYNC_GROUP);

    private static final List<String> NAMES = List.of(
            "",
            "a",
            "b",
            "hostile",
            "no/such name",
            "x".repeat(300),
            "ü\u0000\n",
            "retention.ms",
            "cleanup.policy",
            "compact",
            "-5",
            "1",
            "range",
            "consumer",
            "__consumer_offsets");

    @TempDir
    Path directory;

    private final Random random = new Random(SEED);
    private final RandomMessages messages = new RandomMessages(random, NAMES);

    @Test
    void everyRequestIsAnsweredOrRefusedAndNoOtherClientNotices() throws Exception {
        System.out.printf("hostile.seed=%s%n", SEED);
        try (var broker = new RunningBroker(directory, Map.of("offsets.topic.num.partitions", "1"));
                var producer = broker.producer(Map.of("linger.ms", 0))) {
            List<ApiVersionsResponse.ApiVersion> apis = apis(broker);
            producer.send(new ProducerRecord<>(UNTOUCHED, "first")).get();
            long heapBefore = usedHeap();
            for (int number = 1; number <= REQUESTS; number++) {
                ApiVersionsResponse.ApiVersion api = apis.get(random.nextInt(apis.size()));
                ask(broker, api, number);
                if (number % 100 == 0) {
                    produce(producer);
                }
            }
            await().atMost(Duration.ofSeconds(60))
                    .untilAsserted(() -> assertThat(usedHeap()).isLessThan(heapBefore + MARGIN));
        }
    }

    /// Without garbage. In bytes, of this process: the broker is in it.
    private static long usedHeap() {
        MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
        memory.gc();
        return memory.getHeapMemoryUsage().getUsed();
    }

    static List<ApiVersionsResponse.ApiVersion> apis(RunningBroker broker) throws IOException {
        try (var client = new RawClient(broker.port())) {
            client.send(ApiKey.API_VERSIONS, (short) 0, 1, new ApiVersionsRequest());
            return ApiVersionsResponse.read(client.receive(1, (short) 0), (short) 0)
                    .apiKeys();
        }
    }

    private static void produce(KafkaProducer<String, String> producer) throws Exception {
        producer.send(new ProducerRecord<>(UNTOUCHED, "value")).get(AT_ONCE.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void ask(RunningBroker broker, ApiVersionsResponse.ApiVersion api, int number)
            throws IOException, ReflectiveOperationException {
        ApiKey key = ApiKey.of(api.apiKey()).orElseThrow();
        short version = (short) random.nextInt(api.minVersion(), api.maxVersion() + 1);
        Message request = messages.request(key);
        boolean isDamaged = random.nextInt(4) == 0;
        boolean mayWait =
                isDamaged || WAITING.contains(key) || request instanceof ProduceRequest produce && produce.acks() == 0;
        try (var client = new RawClient(broker.port())) {
            client.socket.setSoTimeout(mayWait ? 20 : (int) AT_ONCE.toMillis());
            ByteBuf frame = RawClient.frame(key, version, number, request);
            if (isDamaged) {
                damage(frame);
            }
            client.write(frame);
            assertThat(client.input.readInt()).as("size of the answer").isPositive();
        } catch (UnsupportedFieldException _) {
            // The request has a field that this version lacks.
        } catch (EOFException | SocketException _) {
            // Refused.
        } catch (SocketTimeoutException _) {
            assertThat(mayWait)
                    .as("whether version %s of %s may wait; request %s, hostile.seed=%s", version, key, number, SEED)
                    .isTrue();
        }
    }

    /// Anywhere but in the size.
    private void damage(ByteBuf frame) {
        for (int count = random.nextInt(1, 4); count > 0; count--) {
            frame.setByte(random.nextInt(Integer.BYTES, frame.writerIndex()), random.nextInt());
        }
    }
}
