package io.highwater.broker.benchmarks;

import io.highwater.testing.kafka.Certificates;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.apache.kafka.clients.ClientUtils;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.network.KafkaChannel;
import org.apache.kafka.common.network.Selector;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;

/// Measures the overhead of TLS and SCRAM: runs the same load through a node's plaintext and SASL_SSL listeners.
///
/// Usage: `Secured ROUNDS MEGABYTES`
public final class Secured {
    private static final int PORT = 29_692;
    private static final int SECURED_PORT = PORT + 5;
    private static final String USER = "benchmark";
    private static final String SCRAM = "org.apache.kafka.common.security.scram.ScramLoginModule required";
    private static final int LOGINS = 400;
    private static final int CLIENTS = 4;
    private static final int READS = 3;

    private final Certificates certificates;
    private final int records;

    private Secured(Certificates certificates, int megabytes) {
        this.certificates = certificates;
        this.records = (int) (megabytes * 1_000_000L / FullSpeed.RECORD_BYTES);
    }

    public static void main(String[] arguments) throws Exception {
        var benchmark = new Secured(
                Certificates.create(ScratchFolder.create("certificates"), "broker"), Integer.parseInt(arguments[1]));
        Path jar = Path.of(System.getProperty("broker.jar")).toRealPath();
        var figures = new Figures();
        for (int round :
                IntStream.rangeClosed(1, Integer.parseInt(arguments[0])).toArray()) {
            for (Contestant each : List.of(
                    new Highwater(jar, "page-cache", benchmark.settings()),
                    new ApacheKafkaContestant(benchmark.settings()))) {
                try (var broker = RunningBroker.start(each, ScratchFolder.create("benchmark"), PORT);
                        var admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()))) {
                    admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                                    USER, new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4_096), USER)))
                            .all()
                            .get();
                    benchmark.measure(broker, "warm", (_, _) -> {});
                    benchmark.measure(broker, "timed", (name, value) -> figures.add(round, each.name(), name, value));
                }
            }
        }
        figures.printMedians();
    }

    private Map<String, String> settings() {
        String listeners =
                "CLIENT://127.0.0.1:%s,INTERNAL://127.0.0.1:%s,CONTROLLER://127.0.0.1:%s,SECURE://127.0.0.1:%s"
                        .formatted(PORT, PORT + 1, PORT + 2, SECURED_PORT);
        return Map.of(
                "listeners",
                listeners,
                "advertised.listeners",
                listeners,
                "controller.listener.names",
                "CONTROLLER",
                "listener.security.protocol.map",
                "CLIENT:PLAINTEXT,INTERNAL:PLAINTEXT,CONTROLLER:PLAINTEXT,SECURE:SASL_SSL",
                "sasl.enabled.mechanisms",
                "SCRAM-SHA-256",
                "listener.name.secure.scram-sha-256.sasl.jaas.config",
                SCRAM + ";",
                "ssl.keystore.location",
                certificates.keyStore("broker").toString(),
                "ssl.keystore.password",
                Certificates.PASSWORD);
    }

    private Map<String, Object> client(boolean isSecured) {
        var client = new HashMap<String, Object>(Map.of(
                "bootstrap.servers",
                "127.0.0.1:" + (isSecured ? SECURED_PORT : PORT),
                "batch.size",
                128 * 1024,
                "fetch.max.wait.ms",
                5));
        if (isSecured) {
            client.putAll(Map.of(
                    "security.protocol",
                    "SASL_SSL",
                    "sasl.mechanism",
                    "SCRAM-SHA-256",
                    "sasl.jaas.config",
                    SCRAM + " username=%1$s password=%1$s;".formatted(USER),
                    "ssl.truststore.location",
                    certificates.trustStore().toString(),
                    "ssl.truststore.password",
                    Certificates.PASSWORD));
        }
        return client;
    }

    private void measure(RunningBroker broker, String run, BiConsumer<String, Double> figures) throws IOException {
        double gigabytes = records / 1e9 * FullSpeed.RECORD_BYTES;
        for (String kind : List.of("plain", "TLS")) {
            var partition = new TopicPartition(run + "-" + kind, 0);
            Map<String, Object> client = client(kind.equals("TLS"));
            Cost written = Cost.of(broker, () -> produce(client, partition));
            Cost read = Cost.of(broker, () -> consume(client, partition));
            figures.accept(kind + " produce MB/s", 1_000 * gigabytes / written.seconds());
            figures.accept(kind + " produce cpu s/GB", written.cpuSeconds() / gigabytes);
            figures.accept(kind + " fetch MB/s", 1_000 * READS * gigabytes / read.seconds());
            figures.accept(kind + " fetch cpu s/GB", read.cpuSeconds() / READS / gigabytes);
        }
        Cost logins = Cost.of(broker, this::logIn);
        figures.accept("logins/s", LOGINS / logins.seconds());
        figures.accept("cpu ms/login", 1_000 * logins.cpuSeconds() / LOGINS);
    }

    private record Cost(double seconds, double cpuSeconds) {
        static Cost of(RunningBroker broker, Runnable work) throws IOException {
            double cpuBefore = broker.usage().cpuSeconds();
            long beginNs = System.nanoTime();
            work.run();
            return new Cost((System.nanoTime() - beginNs) / 1e9, broker.usage().cpuSeconds() - cpuBefore);
        }
    }

    private void produce(Map<String, Object> client, TopicPartition partition) {
        var record = new ProducerRecord<byte[], byte[]>(partition.topic(), new byte[FullSpeed.RECORD_BYTES]);
        try (var producer = new KafkaProducer<>(client, new ByteArraySerializer(), new ByteArraySerializer())) {
            for (int sent = 0; sent < records; sent++) {
                var _ = producer.send(record);
            }
        }
    }

    private void consume(Map<String, Object> client, TopicPartition partition) {
        try (var consumer = new KafkaConsumer<>(client, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.assign(List.of(partition));
            for (int read = 0; read < READS; read++) {
                consumer.seek(partition, 0);
                while (consumer.position(partition) < records) {
                    if (consumer.poll(Duration.ofSeconds(30)).isEmpty()) {
                        throw new IllegalStateException("records are missing in " + partition);
                    }
                }
            }
        }
    }

    /// Authenticates and closes connections, a few at a time, using the Java client's network layer.
    private void logIn() {
        var log = new LogContext();
        var channels = ClientUtils.createChannelBuilder(new AdminClientConfig(client(true)), Time.SYSTEM, log);
        try (var metrics = new Metrics();
                var selector = new Selector(-1, metrics, Time.SYSTEM, "logins", channels, log)) {
            for (int begun = 0; begun < LOGINS || !selector.channels().isEmpty(); ) {
                while (begun < LOGINS && selector.channels().size() < CLIENTS) {
                    selector.connect(
                            Integer.toString(begun++),
                            new InetSocketAddress(InetAddress.getLoopbackAddress(), SECURED_PORT),
                            -1,
                            -1);
                }
                selector.poll(100);
                if (!selector.disconnected().isEmpty()) {
                    throw new IOException("a login failed");
                }
                selector.channels().stream()
                        .filter(KafkaChannel::ready)
                        .forEach(channel -> selector.close(channel.id()));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
