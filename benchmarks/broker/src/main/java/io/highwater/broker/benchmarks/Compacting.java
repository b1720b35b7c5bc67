package io.highwater.broker.benchmarks;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/// Measures the duration and resource usage of compacting one log, and the latency of a concurrent producer. Compares
/// Highwater with Apache Kafka, with the same settings and without fsync.
///
/// The log is written first, while `min.compaction.lag.ms` prevents compaction. The time is measured from resetting
/// that setting until the broker writes its cleaner checkpoint.
///
/// Usage: `Compacting ROUNDS MEGABYTES KEYS`
public final class Compacting {
    private static final int FIRST_PORT = Integer.getInteger("port", 29_690);
    private static final int VALUE_BYTES = 1_000;
    private static final String LOG = "compacted";
    private static final String ASIDE = "aside";
    private static final int SEGMENTS = 20;
    private static final double NANOS = 1e9;
    /// Records per second of the concurrent producer.
    private static final int RATE = 500;

    private final Contestant contestant;
    private final Path directory;
    private final int port;

    private Compacting(Contestant contestant, Path directory, int port) {
        this.contestant = contestant;
        this.directory = directory;
        this.port = port;
    }

    public static void main(String[] arguments) throws IOException, InterruptedException, ExecutionException {
        Path jar = Path.of(System.getProperty("broker.jar")).toRealPath();
        long records = Long.parseLong(arguments[1]) * 1_000_000 / VALUE_BYTES;
        int port = FIRST_PORT;
        for (int round = 1; round <= Integer.parseInt(arguments[0]); round++) {
            for (Contestant contestant : List.of(new Highwater(jar, "page-cache"), new ApacheKafkaContestant())) {
                port += 2;
                new Compacting(contestant, ScratchFolder.create("compacting"), port)
                        .measure(round, records, Integer.parseInt(arguments[2]));
            }
        }
    }

    private void measure(int round, long records, int keys)
            throws IOException, InterruptedException, ExecutionException {
        try (var broker = RunningBroker.start(contestant, directory, port);
                var admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()))) {
            set(admin, new ConfigResource(ConfigResource.Type.BROKER, ""), "log.cleaner.backoff.ms", "100");
            admin.createTopics(List.of(
                            new NewTopic(LOG, 1, (short) 1)
                                    .configs(Map.of(
                                            "cleanup.policy", "compact",
                                            "segment.bytes", String.valueOf(segmentBytes(records)),
                                            "min.cleanable.dirty.ratio", "0.01",
                                            "min.compaction.lag.ms", "86400000",
                                            "file.delete.delay.ms", "1000")),
                            new NewTopic(ASIDE, 1, (short) 1)))
                    .all()
                    .get();
            write(broker.bootstrapServers(), records, keys);
            long sizeBefore = logBytes();
            double quiet = p99Ms(broker.bootstrapServers(), new Countdown(10));

            double cpu = broker.usage().cpuSeconds();
            long written = writtenBytes(broker);
            long begin = System.nanoTime();
            set(admin, new ConfigResource(ConfigResource.Type.TOPIC, LOG), "min.compaction.lag.ms", "0");
            var most = new double[1];
            double busy = p99Ms(broker.bootstrapServers(), () -> {
                most[0] = Math.max(most[0], broker.usage().residentMebibytes());
                return !isCompacted();
            });
            System.out.printf(
                    Locale.ROOT,
                    "round %s %-24s %6.1f s, %5.1f CPU s, %4.0f MiB resident at most, %5s MB written, log %s to %s MB,"
                            + " produce p99 %.1f ms before and %.1f ms during%n",
                    round,
                    contestant.name(),
                    (System.nanoTime() - begin) / NANOS,
                    broker.usage().cpuSeconds() - cpu,
                    most[0],
                    (writtenBytes(broker) - written) / 1_000_000,
                    sizeBefore / 1_000_000,
                    logBytes() / 1_000_000,
                    quiet,
                    busy);
        }
    }

    /// Returns a segment size that is a small part of the log, because the active segment is never compacted.
    private static long segmentBytes(long records) {
        return Math.max(1 << 20, records * VALUE_BYTES / SEGMENTS);
    }

    private static void set(Admin admin, ConfigResource resource, String key, String value)
            throws InterruptedException, ExecutionException {
        var operation = new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(Map.of(resource, List.of(operation)))
                .all()
                .get();
    }

    private static KafkaProducer<byte[], byte[]> producer(String bootstrapServers, Map<String, Object> settings) {
        var all = new HashMap<String, Object>(settings);
        all.put("bootstrap.servers", bootstrapServers);
        return new KafkaProducer<>(all, new ByteArraySerializer(), new ByteArraySerializer());
    }

    /// Writes records with uniformly distributed keys and incompressible values.
    private static void write(String bootstrapServers, long records, int keys) {
        var random = new Random(1);
        try (var producer = producer(bootstrapServers, Map.of("batch.size", 65_536, "linger.ms", 5))) {
            for (long number = 0; number < records; number++) {
                var value = new byte[VALUE_BYTES];
                random.nextBytes(value);
                byte[] key = ByteBuffer.allocate(Integer.BYTES)
                        .putInt(random.nextInt(keys))
                        .array();
                var _ = producer.send(new ProducerRecord<>(LOG, key, value));
            }
        }
    }

    /// Sends single records at a steady rate while `goOn` is running, and returns the p99 acknowledgement latency.
    private static double p99Ms(String bootstrapServers, Running goOn)
            throws IOException, InterruptedException, ExecutionException {
        var took = new long[1 << 20];
        int count = 0;
        try (var producer = producer(bootstrapServers, Map.of("linger.ms", 0))) {
            long next = System.nanoTime();
            while (count < took.length && (count % RATE != 0 || goOn.isRunning())) {
                long sent = System.nanoTime();
                producer.send(new ProducerRecord<>(ASIDE, new byte[100])).get();
                took[count++] = System.nanoTime() - sent;
                next += (long) (NANOS / RATE);
                Thread.sleep(Math.max(0, (next - System.nanoTime()) / 1_000_000));
            }
        }
        long[] sorted = Arrays.copyOf(took, count);
        Arrays.sort(sorted);
        return sorted[(int) (count * 0.99)] / 1e6;
    }

    /// Condition for continuing, checked once per [#RATE] records.
    private interface Running {
        boolean isRunning() throws IOException;
    }

    /// Stops after the given number of seconds' worth of records.
    private static final class Countdown implements Running {
        private int left;

        Countdown(int seconds) {
            left = seconds;
        }

        @Override
        public boolean isRunning() {
            return left-- > 0;
        }
    }

    // --- inspecting the files

    private Path partition() throws IOException {
        try (Stream<Path> paths = Files.walk(directory, 4)) {
            return paths.filter(path -> path.endsWith(LOG + "-0")).findFirst().orElseThrow();
        }
    }

    private long logBytes() throws IOException {
        try (Stream<Path> files = Files.list(partition())) {
            return files.filter(file -> file.toString().endsWith(".log"))
                    .mapToLong(file -> file.toFile().length())
                    .sum();
        }
    }

    private boolean isCompacted() throws IOException {
        Path checkpoint = partition().resolveSibling("cleaner-offset-checkpoint");
        return Files.exists(checkpoint)
                && Files.readString(checkpoint)
                        .lines()
                        .anyMatch(line -> line.startsWith(LOG + " 0 ") && !line.endsWith(" 0"));
    }

    private static long writtenBytes(RunningBroker broker) throws IOException {
        return Files.readString(Path.of("/proc/" + broker.pid() + "/io"))
                .lines()
                .filter(line -> line.startsWith("wchar: "))
                .mapToLong(line -> Long.parseLong(line.substring("wchar: ".length())))
                .sum();
    }
}
