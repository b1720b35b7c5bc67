package io.highwater.insights.topology;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.contracts.orders.OrderReturned;
import io.highwater.insights.model.Totals;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Properties;
import java.util.UUID;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.TopologyTestDriver;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.test.TestRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

class DeduplicationProcessorTest {
    private static final Instant NOW = Instant.parse("2026-06-01T12:00:00Z");
    private static final Instant LONG_AGO = NOW.minus(Duration.ofDays(91));

    @Test
    void oldOrdersAreForgottenAndStillNeverCountTwice(@TempDir Path state) {
        var settings = new Properties();
        settings.put(StreamsConfig.STATE_DIR_CONFIG, state.toString());
        var topology = InsightsTopology.build(Duration.ofHours(1), Duration.ofDays(90));
        try (var driver = new TopologyTestDriver(topology, settings, NOW)) {
            KeyValueStore<String, Integer> seen = driver.getKeyValueStore(StateStores.SEEN);
            // A refund in the format of an earlier release, without a day.
            seen.put(id(1).toString(), 4);
            refund(driver, 2, LONG_AGO);
            for (int fact = 1; fact < DeduplicationProcessor.SWEEP; fact++) {
                refund(driver, 3, NOW);
            }

            refund(driver, 1, LONG_AGO);
            refund(driver, 2, LONG_AGO);

            assertThat(seen.get(id(2).toString())).isNull();
            Totals totals =
                    driver.<String, Totals>getKeyValueStore(StateStores.TOTALS).get(StateStores.ALL);
            assertThat(totals.sales().returned()).isEqualTo(2);
            assertThat(totals.deadLetters()).isOne();
        }
    }

    private static void refund(TopologyTestDriver driver, int order, Instant at) {
        byte[] event = JsonMapper.shared().writeValueAsBytes(new OrderReturned(id(order), "alice", 100, at));
        var record = new TestRecord<>(new byte[0], event, NOW);
        record.headers().add("ce_type", "OrderReturned.v1".getBytes(UTF_8));
        driver.createInputTopic(InsightsTopology.SOURCE, new ByteArraySerializer(), new ByteArraySerializer())
                .pipeInput(record);
    }

    private static UUID id(int order) {
        return new UUID(0, order);
    }
}
