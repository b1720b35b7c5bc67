package io.highwater.broker.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests a node whose records were acknowledged once they were in its journal.
@Tag("full")
class JournalIT {
    private static final String TOPIC = "journaled";
    private static final int PARTITIONS = 4;
    private static final int RECORDS = 20;

    @TempDir
    private Path folder;

    @Test
    void theyAreThereAfterAPowerLossThatTakesAllThatTheSegmentsHadNotForced() throws Exception {
        Path running = folder.resolve("running");
        Path after = folder.resolve("after");
        var forcedBytes = new HashMap<Integer, Long>();
        try (var broker = new RunningBroker(running);
                var producer = broker.producer(Map.of("linger.ms", 0));
                var admin = broker.admin()) {
            admin.createTopics(List.of(new NewTopic(TOPIC, PARTITIONS, (short) 1)))
                    .all()
                    .get();
            for (int number = 0; number < RECORDS; number++) {
                writeOneEach(producer, number);
                for (int partition = 0; partition < PARTITIONS; partition++) {
                    forcedBytes.putIfAbsent(partition, Files.size(segment(running, partition)));
                }
            }
            copy(running, after);
        }
        assertThat(running).isDirectoryNotContaining("glob:**/.highwater_journal*");
        for (var forced : forcedBytes.entrySet()) {
            try (var file = FileChannel.open(segment(after, forced.getKey()), StandardOpenOption.WRITE)) {
                file.truncate(forced.getValue());
            }
        }

        try (var broker = new RunningBroker(after)) {
            for (int partition = 0; partition < PARTITIONS; partition++) {
                assertThat(broker.read(new TopicPartition(TOPIC, partition), RECORDS))
                        .extracting(ConsumerRecord::value)
                        .isEqualTo(IntStream.range(0, RECORDS)
                                .mapToObj(Integer::toString)
                                .toList());
            }
        }
    }

    private static void writeOneEach(KafkaProducer<String, String> producer, int number)
            throws InterruptedException, ExecutionException {
        for (var answer : IntStream.range(0, PARTITIONS)
                .mapToObj(partition -> producer.send(new ProducerRecord<>(TOPIC, partition, null, "" + number)))
                .toList()) {
            answer.get();
        }
    }

    private static Path segment(Path directory, int partition) {
        return directory.resolve(TOPIC + "-" + partition).resolve("00000000000000000000.log");
    }

    private static void copy(Path from, Path to) throws IOException {
        try (var files = Files.walk(from)) {
            for (Path file : files.toList()) {
                try {
                    Files.copy(file, to.resolve(from.relativize(file)));
                } catch (NoSuchFileException _) {
                    // A checkpoint's temporary file has disappeared.
                }
            }
        }
    }
}
