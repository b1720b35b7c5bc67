package io.highwater.broker.compatibility.interchange;

import static io.highwater.broker.compatibility.interchange.WrittenByApacheKafka.PARTITION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.highwater.broker.compatibility.BrokerProcess;
import io.highwater.broker.compatibility.RawConnection;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceDataCollection;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.FileRecords;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.ProduceResponse;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Moves a partition directory from Apache Kafka to Highwater, with segments, indexes, producer state and epochs.
@Tag("full")
class ApacheKafkasFilesIT {
    @TempDir
    Path directory;

    @Test
    void directoryWrittenByApacheKafkaIsReadWithItsProducersAndEpochs() throws Exception {
        var there = WrittenByApacheKafka.find(directory.resolve("apache-kafka"));
        assertThat(Folders.segments(there.folder())).hasSizeGreaterThan(2);

        try (var broker = BrokerProcess.start(
                Files.createDirectories(directory.resolve("highwater")), "highwater.scrub.interval.ms=100")) {
            WrittenByApacheKafka.createTopic(broker.bootstrapServers());
            broker.stop();
            Path folder = broker.logDirectory().resolve(PARTITION.toString());
            Folders.empty(folder);
            Folders.copy(there.folder(), folder);
            broker.restart();

            var here = PartitionView.of(
                    broker.bootstrapServers(), PARTITION, there.view().epochs().size() - 1);
            assertThat(here.records()).isEqualTo(there.view().records());
            assertThat(here.committed())
                    .isEqualTo(there.view().committed())
                    .hasSizeLessThan(there.view().records().size());
            assertThat(here.producers()).isEqualTo(there.view().producers());
            assertThat(here.epochs()).isEqualTo(there.view().epochs());
            assertThat(here.offsets()).isEqualTo(there.view().offsets());
            aBatchThatWasWrittenThereIsADuplicateHere(broker);
            aScrubFindsNothing(broker, folder);
        }
    }

    private static void aScrubFindsNothing(BrokerProcess broker, Path folder) throws Exception {
        long bytes = Folders.segments(folder).stream()
                .mapToLong(segment -> segment.toFile().length())
                .sum();

        // The scrubber reports damage in a segment before it reads the next one.
        await().atMost(Duration.ofMinutes(1)).until(() -> broker.metric("highwater_log_scrubbed_bytes_total") > bytes);

        assertThat(broker.output()).doesNotContain(" damaged");
    }

    /// Resends the last non-transactional batch, then sends the next sequence number and one with a gap.
    private void aBatchThatWasWrittenThereIsADuplicateHere(BrokerProcess broker) throws Exception {
        List<DefaultRecordBatch> batches = batches(broker.logDirectory().resolve(PARTITION.toString()));
        DefaultRecordBatch last = batches.stream()
                .filter(batch -> !batch.isTransactional())
                .toList()
                .getLast();
        try (var connection = new RawConnection(broker.bootstrapServers())) {
            Uuid topic = topicId(broker.bootstrapServers());

            PartitionProduceResponse again = produce(connection, topic, sequence(last, last.baseSequence()));
            PartitionProduceResponse gap = produce(connection, topic, sequence(last, last.lastSequence() + 5));
            PartitionProduceResponse next = produce(connection, topic, sequence(last, last.lastSequence() + 1));

            assertThat(Errors.forCode(again.errorCode())).isEqualTo(Errors.NONE);
            assertThat(again.baseOffset()).isEqualTo(last.baseOffset());
            assertThat(Errors.forCode(gap.errorCode())).isEqualTo(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER);
            assertThat(Errors.forCode(next.errorCode())).isEqualTo(Errors.NONE);
            assertThat(next.baseOffset()).isEqualTo(batches.getLast().nextOffset());
        }
    }

    private static Uuid topicId(String address) throws ExecutionException, InterruptedException {
        try (var admin = Admin.create(Map.of("bootstrap.servers", address))) {
            return admin.describeTopics(List.of(PARTITION.topic()))
                    .allTopicNames()
                    .get()
                    .get(PARTITION.topic())
                    .topicId();
        }
    }

    private static List<DefaultRecordBatch> batches(Path folder) throws IOException {
        var batches = new ArrayList<DefaultRecordBatch>();
        for (Path segment : Folders.segments(folder)) {
            try (var records = FileRecords.open(segment.toFile(), false)) {
                var bytes = ByteBuffer.allocate(records.sizeInBytes());
                records.readInto(bytes, 0);
                MemoryRecords.readableRecords(bytes)
                        .batches()
                        .forEach(batch -> batches.add((DefaultRecordBatch) batch));
            }
        }
        return batches;
    }

    /// Returns a copy of the batch with another base sequence.
    private static MemoryRecords sequence(DefaultRecordBatch batch, int baseSequence) {
        var builder = MemoryRecords.builder(
                ByteBuffer.allocate(batch.sizeInBytes() * 2 + 1024),
                RecordBatch.MAGIC_VALUE_V2,
                Compression.NONE,
                batch.timestampType(),
                0L,
                0L,
                batch.producerId(),
                batch.producerEpoch(),
                baseSequence,
                false,
                RecordBatch.NO_PARTITION_LEADER_EPOCH);
        batch.forEach(found -> builder.append(found.timestamp(), found.key(), found.value(), found.headers()));
        return builder.build();
    }

    private static PartitionProduceResponse produce(RawConnection connection, Uuid topic, MemoryRecords records)
            throws IOException {
        var data = new ProduceRequestData()
                .setAcks((short) -1)
                .setTimeoutMs(10_000)
                .setTopicData(new TopicProduceDataCollection(List.of(new TopicProduceData()
                                .setTopicId(topic)
                                .setPartitionData(List.of(new PartitionProduceData()
                                        .setIndex(PARTITION.partition())
                                        .setRecords(records))))
                        .iterator()));
        ProduceResponse response = connection.ask(new ProduceRequest(data, ApiKeys.PRODUCE.latestVersion()));
        return response.data()
                .responses()
                .iterator()
                .next()
                .partitionResponses()
                .getFirst();
    }
}
