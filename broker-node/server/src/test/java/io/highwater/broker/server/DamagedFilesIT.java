package io.highwater.broker.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import io.highwater.broker.log.store.CheckpointFile;
import io.highwater.broker.log.store.Disk;
import io.highwater.broker.log.store.ForwardingDisk;
import io.highwater.broker.log.store.SystemDisk;
import io.highwater.broker.protocol.record.RecordBatches;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Flips a bit in each kind of file that a node writes. The node must report it and still serve all undamaged records.
/// `DamagedJournalTest` covers the journal, and [DamagedMetadataIT] the metadata records.
@Tag("full")
class DamagedFilesIT {
    private static final TopicPartition LEDGER = new TopicPartition("ledger", 0);
    private static final String METADATA = "__cluster_metadata-0/";
    private static final String FIRST = "00000000000000000000";
    private static final int RECORDS = 30;

    /// Position of the leader epoch in a batch, which the checksum does not cover.
    private static final int EPOCH_POSITION = 12;

    private static final Map<String, String> SETTINGS = Map.of(
            "highwater.scrub.interval.ms", "100",
            "log.index.interval.bytes", "100",
            "log.cleaner.backoff.ms", "100",
            "transaction.state.log.num.partitions", "1");

    @TempDir
    Path directory;

    private final Set<Path> reported = ConcurrentHashMap.newKeySet();
    private final Disk disk = new ForwardingDisk(new SystemDisk()) {
        @Override
        public void reportDamage(Path file, String finding) {
            reported.add(file);
        }
    };

    @BeforeEach
    void writeRecordsAndAnAbortedTransaction() throws Exception {
        try (var broker = new RunningBroker(directory, SETTINGS, disk);
                var admin = broker.admin();
                var producer = broker.producer(Map.of("transactional.id", "writer", "linger.ms", 0))) {
            admin.createTopics(List.of(new NewTopic(LEDGER.topic(), 1, (short) 1)))
                    .all()
                    .get();
            producer.initTransactions();
            long start = System.currentTimeMillis();
            for (boolean commits : List.of(false, true)) {
                producer.beginTransaction();
                for (int number = 0; number < RECORDS; number++) {
                    // Every second batch is indexed, so the first time index entries are 1 ms apart on any machine.
                    long timestamp = start + number / 2;
                    producer.send(new ProducerRecord<>(LEDGER.topic(), null, timestamp, null, commits + " " + number))
                            .get();
                }
                (commits ? (Runnable) producer::commitTransaction : (Runnable) producer::abortTransaction).run();
            }
            admin.deleteRecords(Map.of(LEDGER, RecordsToDelete.beforeOffset(1)))
                    .all()
                    .get();
        }
        assertThat(reported).isEmpty();
    }

    @Test
    void checkpointsAndIndexesAreRepaired() throws Exception {
        // Write the checkpoint that the first compaction would create.
        Files.write(
                directory.resolve("cleaner-offset-checkpoint"),
                CheckpointFile.encode(List.of("__transaction_state 0 0")));
        var flipped = new HashSet<Path>();
        for (String name : List.of(
                "recovery-point-offset-checkpoint",
                "log-start-offset-checkpoint",
                "replication-offset-checkpoint",
                "cleaner-offset-checkpoint",
                ".highwater-closed-logs",
                ".highwater_witness",
                METADATA + "flushed-end",
                newest("ledger-0/", ".snapshot"),
                "ledger-0/leader-epoch-checkpoint",
                METADATA + "quorum-state")) {
            flipped.add(flip(name, 13));
        }
        flipped.add(flip(".kafka_cleanshutdown", 27));
        flip("ledger-0/" + FIRST + ".timeindex", 19);
        flipped.add(directory.resolve("ledger-0/" + FIRST + ".log"));
        flip("__transaction_state-0/" + FIRST + ".index", 3);
        flipped.add(directory.resolve("__transaction_state-0/" + FIRST + ".log"));

        try (var broker = new RunningBroker(directory, SETTINGS, disk);
                var consumer = broker.consumer(Map.of("isolation.level", "read_committed"))) {
            consumer.assign(List.of(LEDGER));

            assertThat(RunningBroker.poll(consumer, RECORDS))
                    .hasSize(RECORDS)
                    .allMatch(record -> record.value().startsWith("true"));
            assertThat(consumer.beginningOffsets(List.of(LEDGER))).containsEntry(LEDGER, 1L);
            await().atMost(Duration.ofSeconds(30))
                    .untilAsserted(() -> assertThat(reported).containsAll(flipped));
        }
    }

    @Test
    void whatCannotBeRepairedIsReported() throws Exception {
        try (var _ = new RunningBroker(directory, Map.of("metadata.log.max.record.bytes.between.snapshots", "1"))) {
            await().atMost(Duration.ofSeconds(30))
                    .ignoreException(NoSuchElementException.class)
                    .untilAsserted(() -> newest(METADATA, ".checkpoint"));
        }
        var flipped = Set.of(
                flip("meta.properties", 25),
                flip(newest(METADATA, ".checkpoint"), EPOCH_POSITION),
                flip("ledger-0/" + FIRST + ".txnindex", 17),
                flip("__transaction_state-0/" + FIRST + ".log", 70));

        try (var _ = new RunningBroker(directory, SETTINGS, disk)) {
            await().atMost(Duration.ofSeconds(30))
                    .untilAsserted(() -> assertThat(reported).containsAll(flipped));
        }
    }

    @Test
    void aLeaderEpochInABatchIsReported() throws Exception {
        var flipped = Set.of(
                flip(
                        "ledger-0/" + FIRST + ".log",
                        batchPositions("ledger-0/" + FIRST + ".log").get(5) + EPOCH_POSITION),
                flip(
                        METADATA + FIRST + ".log",
                        batchPositions(METADATA + FIRST + ".log").getLast() + EPOCH_POSITION));

        try (var _ = new RunningBroker(directory, SETTINGS, disk)) {
            await().atMost(Duration.ofSeconds(30))
                    .untilAsserted(() -> assertThat(reported).containsAll(flipped));
        }
    }

    @Test
    void whatIsReadOnlyAfterAKillIsReportedThen() throws Exception {
        assumeThat(disk.bootId()).as("the id of this boot").isNotEmpty();
        Files.delete(directory.resolve(".kafka_cleanshutdown"));
        var flipped = Set.of(flip(".highwater_running", 27), flip("ledger-0/partition.metadata", 13));

        try (var _ = new RunningBroker(directory, SETTINGS, disk)) {
            assertThat(reported).containsAll(flipped);
        }
    }

    private String newest(String folder, String suffix) throws IOException {
        try (var files = Files.list(directory.resolve(folder))) {
            return files.map(file -> folder + file.getFileName())
                    .filter(name -> name.endsWith(suffix))
                    .max(Comparator.naturalOrder())
                    .orElseThrow();
        }
    }

    private List<Integer> batchPositions(String name) throws IOException {
        var positions = new ArrayList<Integer>();
        RecordBatches.of(Unpooled.wrappedBuffer(Files.readAllBytes(directory.resolve(name))))
                .forEach(batch -> positions.add(batch.position()));
        return positions;
    }

    private Path flip(String name, int position) throws IOException {
        Path file = directory.resolve(name);
        byte[] bytes = Files.readAllBytes(file);
        bytes[position] ^= 1;
        return Files.write(file, bytes);
    }
}
