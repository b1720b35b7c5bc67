package io.highwater.broker.compatibility.interchange;

import io.highwater.testing.kafka.ApacheKafka;
import io.highwater.testing.kafka.ApacheKafkaSettings;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/// A partition that an Apache Kafka node wrote: its folder, and what clients were told of it there.
///
/// Recorded with `-Dkafka.record=true`: by every codec and a producer for each, in several segments and leader
/// epochs, with transactions that ended either way and one that is still open.
///
/// @param folder of the partition
record WrittenByApacheKafka(Path folder, PartitionView view) {
    static final TopicPartition PARTITION = new TopicPartition("moved", 0);

    private static final int HIGHEST_EPOCH_ASKED_FOR = 8;
    private static final int RECORDS_PER_CODEC = 20;
    private static final String VIEW = "view.txt";

    /// Neither retention nor the memory of producers ends while the recording is in use.
    private static final Instant FIRST_RECORD = Instant.parse("2100-01-01T00:00:00Z");

    private static final Duration SEGMENT = Duration.ofHours(1);

    private static final Random RANDOM = new Random(20_261_124);

    /// The recording for the version of Apache Kafka that the build uses.
    ///
    /// @param temporary where a live node may leave files when it is recorded anew
    static WrittenByApacheKafka find(Path temporary) throws IOException, InterruptedException, ExecutionException {
        Path recording = Path.of(
                System.getProperty("interchange.directory"), "apache-kafka-" + System.getProperty("kafka.version"));
        if (Boolean.getBoolean("kafka.record")) {
            record(recording, temporary);
        }
        if (!Files.exists(recording)) {
            throw new AssertionError(recording + " is missing: record it with -Dkafka.record=true");
        }
        return new WrittenByApacheKafka(
                recording.resolve(PARTITION.toString()), PartitionView.read(recording.resolve(VIEW)));
    }

    static void createTopic(String address) throws ExecutionException, InterruptedException {
        var settings = Map.of(
                "segment.ms", Long.toString(SEGMENT.toMillis()),
                "index.interval.bytes", "100",
                "message.timestamp.after.max.ms", Long.toString(Long.MAX_VALUE));
        try (var admin = Admin.create(Map.of("bootstrap.servers", address))) {
            admin.createTopics(List.of(new NewTopic(PARTITION.topic(), 1, (short) 1).configs(settings)))
                    .all()
                    .get();
        }
    }

    private static void record(Path recording, Path temporary)
            throws IOException, InterruptedException, ExecutionException {
        try (var kafka = ApacheKafka.start(ApacheKafkaSettings.in(temporary)
                .withFormatArguments("--feature", "eligible.leader.replicas.version=0"))) {
            write(kafka);
            PartitionView view = PartitionView.of(kafka.bootstrapServers(), PARTITION, HIGHEST_EPOCH_ASKED_FOR);
            kafka.node(1).stop();
            Path target = recording.resolve(PARTITION.toString());
            Files.createDirectories(target);
            Folders.empty(target);
            Folders.copy(kafka.node(1).data().resolve(PARTITION.toString()), target);
            view.write(recording.resolve(VIEW));
        }
    }

    private static void write(ApacheKafka kafka) throws IOException, InterruptedException, ExecutionException {
        String address = kafka.bootstrapServers();
        createTopic(address);
        send(address, 0, "none");
        send(address, 1, "gzip");
        send(address, 2, "snappy");
        kafka.node(1).stop();
        kafka.node(1).start();
        try (var producer = producer(address, Map.of(ProducerConfig.TRANSACTIONAL_ID_CONFIG, "t"))) {
            producer.initTransactions();
            for (int i = 0; i < 6; i++) {
                producer.beginTransaction();
                producer.send(next(3, i));
                producer.flush();
                if (i % 2 == 0) {
                    producer.commitTransaction();
                } else {
                    producer.abortTransaction();
                }
            }
        }
        kafka.node(1).kill();
        kafka.node(1).start();
        send(address, 4, "lz4");
        send(address, 5, "zstd");
        var producer = producer(address, Map.of(ProducerConfig.TRANSACTIONAL_ID_CONFIG, "t"));
        producer.initTransactions();
        producer.beginTransaction();
        producer.send(next(5, RECORDS_PER_CODEC)).get();
        // Not in order, which would abort the transaction.
        producer.close(Duration.ZERO);
    }

    private static void send(String address, int segment, String codec)
            throws ExecutionException, InterruptedException {
        try (var producer = producer(address, Map.of(ProducerConfig.COMPRESSION_TYPE_CONFIG, codec))) {
            for (int i = 0; i < RECORDS_PER_CODEC; i++) {
                var sent = producer.send(next(segment, i));
                if (i % 5 == 4) {
                    sent.get();
                }
            }
        }
    }

    /// Its time makes the log begin another segment.
    private static ProducerRecord<byte[], byte[]> next(int segment, int number) {
        byte[] key = ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
        var value = new byte[50];
        RANDOM.nextBytes(value);
        Instant time = FIRST_RECORD.plus(SEGMENT.multipliedBy(2L * segment)).plusMillis(number);
        return new ProducerRecord<>(PARTITION.topic(), PARTITION.partition(), time.toEpochMilli(), key, value);
    }

    private static KafkaProducer<byte[], byte[]> producer(String address, Map<String, Object> settings) {
        var all = new HashMap<>(settings);
        all.put(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, address);
        return new KafkaProducer<>(all, new ByteArraySerializer(), new ByteArraySerializer());
    }
}
