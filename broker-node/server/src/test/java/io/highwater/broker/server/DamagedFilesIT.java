package io.highwater.broker.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.highwater.broker.log.store.Disk;
import io.highwater.broker.log.store.ForwardingDisk;
import io.highwater.broker.log.store.SystemDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A bit flips in each kind of file that a node writes. The node says so, and serves its records as before unless they
/// are what was hit.
class DamagedFilesIT {
    private static final TopicPartition LEDGER = new TopicPartition("ledger", 0);
    private static final int RECORDS = 30;
    private static final Map<String, String> SETTINGS = Map.of(
            "highwater.scrub.interval.ms", "100",
            "log.index.interval.bytes", "100",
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
            for (boolean commits : List.of(false, true)) {
                producer.beginTransaction();
                for (int number = 0; number < RECORDS; number++) {
                    producer.send(new ProducerRecord<>(LEDGER.topic(), commits + " " + number))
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
        var flipped = new HashSet<Path>();
        for (String name : List.of(
                "recovery-point-offset-checkpoint",
                "log-start-offset-checkpoint",
                "replication-offset-checkpoint",
                ".highwater-closed-logs",
                "ledger-0/leader-epoch-checkpoint",
                "__cluster_metadata-0/quorum-state")) {
            flipped.add(flip(name, 13));
        }
        flip("ledger-0/00000000000000000000.timeindex", 19);
        flipped.add(directory.resolve("ledger-0/00000000000000000000.log"));

        try (var broker = new RunningBroker(directory, SETTINGS, disk);
                var consumer = broker.consumer(Map.of("isolation.level", "read_committed"))) {
            consumer.assign(List.of(LEDGER));

            assertThat(RunningBroker.poll(consumer, RECORDS))
                    .hasSize(RECORDS)
                    .allMatch(record -> record.value().startsWith("true"));
            assertThat(consumer.beginningOffsets(List.of(LEDGER))).containsEntry(LEDGER, 1L);
            await().untilAsserted(() -> assertThat(reported).containsAll(flipped));
        }
    }

    @Test
    void whatCannotBeRepairedIsReported() throws Exception {
        var flipped = Set.of(
                flip("meta.properties", 25),
                flip("ledger-0/00000000000000000000.txnindex", 17),
                flip("__transaction_state-0/00000000000000000000.log", 70));

        try (var _ = new RunningBroker(directory, SETTINGS, disk)) {
            await().untilAsserted(() -> assertThat(reported).containsAll(flipped));
        }
    }

    private Path flip(String name, int position) throws IOException {
        Path file = directory.resolve(name);
        byte[] bytes = Files.readAllBytes(file);
        bytes[position] ^= 1;
        return Files.write(file, bytes);
    }
}
