package io.highwater.broker.benchmarks;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.function.ObjDoubleConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/// Measures the overhead of a tenant's namespace, and a quiet tenant's latency next to one that writes at full speed,
/// with and without a quota. Uses one node; round 0 is the warm-up.
///
/// Usage: `Tenants ROUNDS SECONDS`
public final class Tenants {
    private static final int PORT = 29_792;
    private static final int LOGIN_PORT = PORT + 1;
    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required";
    private static final String OUTSIDER = "outsider";
    private static final String QUIET = "quiet";
    private static final List<String> NEIGHBORS = List.of("limited", "unlimited");
    private static final int LIMIT_BYTES_PER_SECOND = 10_000_000;
    private static final int TURNS = 6;
    private static final String TOPIC = "load";

    private Tenants() {}

    public static void main(String[] arguments) throws Exception {
        int seconds = Integer.parseInt(arguments[1]);
        var node = new Highwater(Path.of(System.getProperty("broker.jar")).toRealPath(), "page-cache", settings());
        var counted = new Figures();
        try (var broker = RunningBroker.start(node, ScratchFolder.create("benchmark"), PORT)) {
            createTenants(broker.bootstrapServers());
            for (int round :
                    IntStream.rangeClosed(0, Integer.parseInt(arguments[0])).toArray()) {
                Figures figures = round == 0 ? new Figures() : counted;
                figures.add(round, "tenant / outsider", "throughput", throughputRatio());
                SteadyRate.measure(
                        client(QUIET), (name, value) -> figures.add(round, "alone", name, value), QUIET, seconds);
                for (String neighbor : NEIGHBORS) {
                    beside(neighbor, seconds, (name, value) -> figures.add(round, "beside " + neighbor, name, value));
                }
            }
        }
        counted.printMedians();
    }

    /// Returns tenant / non-tenant throughput. Uses short alternating runs, because the machine's speed varies.
    private static double throughputRatio() {
        var sums = new HashMap<String, Double>();
        var users = List.of(QUIET, OUTSIDER);
        for (int turn = 0; turn < TURNS; turn++) {
            for (String user : turn % 2 == 0 ? users : users.reversed()) {
                long endNs = System.nanoTime() + Duration.ofSeconds(1).toNanos();
                sums.merge(user, flood(user, () -> System.nanoTime() > endNs), Double::sum);
            }
        }
        return sums.getOrDefault(QUIET, 0.0) / sums.getOrDefault(OUTSIDER, 0.0);
    }

    private static void beside(String neighbor, int seconds, ObjDoubleConsumer<String> figures)
            throws InterruptedException, ExecutionException {
        var isOver = new AtomicBoolean();
        try (var thread = Executors.newSingleThreadExecutor()) {
            var flood = thread.submit(() -> flood(neighbor, isOver::get));
            try {
                SteadyRate.measure(client(QUIET), figures, QUIET, seconds);
            } finally {
                isOver.set(true);
            }
            figures.accept("the neighbor's MB/s", flood.get());
        }
    }

    /// Produces at full speed and returns the acknowledged MB/s.
    private static double flood(String user, BooleanSupplier isOver) {
        var record = new ProducerRecord<byte[], byte[]>(TOPIC, new byte[FullSpeed.RECORD_BYTES]);
        var acknowledged = new LongAdder();
        Map<String, Object> client = client(user);
        client.put("buffer.memory", 1 << 20);
        try (var producer = new KafkaProducer<>(client, new ByteArraySerializer(), new ByteArraySerializer())) {
            producer.partitionsFor(TOPIC);
            long beginNs = System.nanoTime();
            while (!isOver.getAsBoolean()) {
                var _ = producer.send(
                        record, (_, error) -> acknowledged.add(error == null ? FullSpeed.RECORD_BYTES : 0));
            }
            return acknowledged.sum() * 1e3 / (System.nanoTime() - beginNs);
        }
    }

    /// Configures one shard. With several, speed depends on whether a connection and its partition share a shard.
    private static Map<String, String> settings() {
        return Map.of(
                "highwater.shards",
                "1",
                "listeners",
                "PLAINTEXT://127.0.0.1:%s,SASL_PLAINTEXT://127.0.0.1:%s".formatted(PORT, LOGIN_PORT),
                "sasl.enabled.mechanisms",
                "PLAIN",
                "listener.name.sasl_plaintext.plain.sasl.jaas.config",
                PLAIN + " user_outsider=x user_quiet=x user_limited=x user_unlimited=x;",
                "authorizer.class.name",
                "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "super.users",
                "User:ANONYMOUS",
                "allow.everyone.if.no.acl.found",
                "true",
                "log.segment.bytes",
                "134217728",
                "log.retention.bytes",
                "134217728",
                "log.retention.check.interval.ms",
                "5000");
    }

    private static void createTenants(String bootstrapServers) throws InterruptedException, ExecutionException {
        var entries = new ArrayList<>(List.of(new ConfigEntry(
                "highwater.tenant.limited.producer.byte.rate", Integer.toString(LIMIT_BYTES_PER_SECOND))));
        Stream.concat(Stream.of(QUIET), NEIGHBORS.stream()).forEach(name -> {
            entries.add(new ConfigEntry("highwater.tenant." + name + ".state", "active"));
            entries.add(new ConfigEntry("highwater.tenant-user." + name, "member:" + name));
        });
        var changes = entries.stream()
                .map(entry -> new AlterConfigOp(entry, AlterConfigOp.OpType.SET))
                .toList();
        try (var admin = Admin.create(Map.of("bootstrap.servers", bootstrapServers))) {
            admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.BROKER, ""), changes))
                    .all()
                    .get();
        }
    }

    private static Map<String, Object> client(String user) {
        return new HashMap<>(Map.of(
                "bootstrap.servers",
                "127.0.0.1:" + LOGIN_PORT,
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "PLAIN",
                "sasl.jaas.config",
                PLAIN + " username=%s password=x;".formatted(user)));
    }
}
