package io.highwater.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.springframework.kafka.test.EmbeddedKafkaKraftBroker;

/// Measures the time from starting a broker with one topic to the first acknowledged record of a default producer. The
/// kit and the broker behind `@EmbeddedKafka` alternate in one JVM. Runs only when selected by name.
class StartBenchmark {
    private static final int WARM_UP_ROUNDS = 3;
    private static final int ROUNDS = 11;
    private static final String TOPIC = "first";

    @Test
    void timeToTheFirstRecord() throws Exception {
        var kitMs = new ArrayList<Long>();
        var embeddedKafkaMs = new ArrayList<Long>();
        for (var round = 0; round < WARM_UP_ROUNDS + ROUNDS; round++) {
            kitMs.add(kit());
            embeddedKafkaMs.add(embeddedKafka());
        }
        report("test kit", kitMs);
        report("@EmbeddedKafka", embeddedKafkaMs);
    }

    private static long kit() throws Exception {
        long beganNs = System.nanoTime();
        try (var broker = EmbeddedBroker.start()) {
            broker.createTopic(TOPIC, 1);
            return msToFirstRecord(broker.bootstrapServers(), beganNs);
        }
    }

    private static long embeddedKafka() throws Exception {
        long beganNs = System.nanoTime();
        var broker = new EmbeddedKafkaKraftBroker(1, 1, TOPIC);
        try {
            broker.afterPropertiesSet();
            return msToFirstRecord(broker.getBrokersAsString(), beganNs);
        } finally {
            broker.destroy();
        }
    }

    private static long msToFirstRecord(String bootstrapServers, long beganNs) throws Exception {
        var settings = Map.<String, Object>of("bootstrap.servers", bootstrapServers);
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            var stored = producer.send(new ProducerRecord<>(TOPIC, "record")).get();
            long tookNs = System.nanoTime() - beganNs;
            assertThat(stored.offset()).isZero();
            return TimeUnit.NANOSECONDS.toMillis(tookNs);
        }
    }

    private static void report(String name, List<Long> timesMs) {
        var warm = timesMs.stream().skip(WARM_UP_ROUNDS).sorted().toList();
        System.out.printf(
                Locale.ROOT,
                "%-15s first start %5d ms; warm: median %5d ms, %d to %d ms%n",
                name,
                timesMs.getFirst(),
                warm.get(ROUNDS / 2),
                warm.getFirst(),
                warm.getLast());
    }
}
