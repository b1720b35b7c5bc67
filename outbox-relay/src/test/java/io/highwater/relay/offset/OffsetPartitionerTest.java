package io.highwater.relay.offset;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.internals.BuiltInPartitioner;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.PartitionInfo;
import org.junit.jupiter.api.Test;

class OffsetPartitionerTest {
    private static final int NO_LEADER = -1;

    private final OffsetPartitioner placement = new OffsetPartitioner(
            Map.of("events", ledBy("events", 1, 2, 3, 1, 4, NO_LEADER), "positions", ledBy("positions", 2, 3, 1))::get);

    @Test
    void findsThePartitionOnTheBrokerThatTheProducerSendsTheRecordTo() {
        var expected = List.of(2, 0, 1, 2, 0, 0);
        for (var n = 0; n < 100; n++) {
            var key = ("order-" + n).getBytes(UTF_8);

            assertThat(placement.beside(new ProducerRecord<>("events", key, new byte[0]), "positions"))
                    .isEqualTo(expected.get(BuiltInPartitioner.partitionForKey(key, expected.size())));
        }
    }

    @Test
    void aRecordWithoutKeyCouldGoAnywhere() {
        assertThat(placement.beside(new ProducerRecord<>("events", new byte[0]), "positions"))
                .isZero();
    }

    private static List<PartitionInfo> ledBy(String topic, int... leaders) {
        return IntStream.range(0, leaders.length)
                .mapToObj(index -> new PartitionInfo(
                        topic,
                        index,
                        leaders[index] == NO_LEADER ? null : new Node(leaders[index], "localhost", 9092),
                        new Node[0],
                        new Node[0]))
                .toList();
    }
}
