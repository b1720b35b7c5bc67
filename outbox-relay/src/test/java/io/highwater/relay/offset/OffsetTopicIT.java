package io.highwater.relay.offset;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.relay.lease.SourceIdentity;
import io.highwater.relay.source.KafkaClients;
import io.highwater.relay.source.Source;
import io.highwater.testing.TestBroker;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests which offset a starting relay finds when offsets are spread over partitions.
@Tag("full")
class OffsetTopicIT {
    private static final Source SOURCE = new Source("spread", "db", 1, "d", "u", "p", Map.of(), "s", "pub", "x.y");

    private static final SourceIdentity OWNER = new SourceIdentity("server", "1", "s", "d");

    private final Map<String, Object> client = Map.of("bootstrap.servers", TestBroker.bootstrapServers());
    private final Admin admin = Admin.create(client);
    private KafkaProducer<byte[], byte[]> producer;
    private OffsetTopic positions = new OffsetTopic(SOURCE, OWNER, client);

    @BeforeEach
    void createThreePartitions() throws Exception {
        positions.create(admin);
        if (KafkaClients.highWatermarks(admin, OffsetTopic.NAME).size() < 3) {
            admin.createPartitions(Map.of(OffsetTopic.NAME, NewPartitions.increaseTo(3)))
                    .all()
                    .get();
        }
        var settings = new HashMap<>(client);
        settings.put("transactional.id", "outbox-relay-spread");
        producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
        producer.initTransactions();
    }

    @AfterEach
    void close() {
        producer.close();
        admin.close();
    }

    @Test
    void theNewestCommittedPositionIsFoundInAnyPartition() throws Exception {
        start();
        for (var partition : List.of(0, 2, 1)) {
            commit(at(partition, 10 + partition));
        }
        producer.beginTransaction();
        producer.send(at(2, 99)).get();
        producer.abortTransaction();
        assertThat(start()).contains("{\"lsn\":11}");

        commit(at(0, 20));

        assertThat(start()).contains("{\"lsn\":20}");
    }

    @Test
    void aPositionWithoutNumberCountsUntilTheNextOne() throws Exception {
        start();
        commit(at(2, 1));
        var unnumbered = at(0, 2);
        unnumbered.headers().remove("hw_sequence").remove("hw_owner");
        commit(unnumbered);
        assertThat(start()).contains("{\"lsn\":2}");

        commit(at(1, 3));

        assertThat(start()).contains("{\"lsn\":3}");
    }

    private Optional<String> start() throws Exception {
        positions = new OffsetTopic(SOURCE, OWNER, client);
        return positions
                .continueFrom(positions.read(admin, IsolationLevel.READ_COMMITTED), producer)
                .read()
                .map(found -> UTF_8.decode(found).toString());
    }

    private ProducerRecord<byte[], byte[]> at(int partition, long lsn) {
        return positions.record(
                partition, new SourceRecord(Map.of("server", SOURCE.name()), Map.of("lsn", lsn), "any", null, null));
    }

    private void commit(ProducerRecord<byte[], byte[]> position) {
        producer.beginTransaction();
        var _ = producer.send(position);
        producer.flush();
        producer.commitTransaction();
    }
}
