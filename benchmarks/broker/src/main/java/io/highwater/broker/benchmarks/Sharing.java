package io.highwater.broker.benchmarks;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/// Measures how fast a share group of 1, 8 and 32 members consumes a backlog of 100-byte records in three partitions.
/// Producer, members and brokers use their default settings.
///
/// Usage: `Sharing ROUNDS RECORDS`
public final class Sharing {
    private static final String TOPIC = "shared";
    private static final int PARTITIONS = 3;
    private static final int RECORD_BYTES = 100;

    private final int records;

    private Sharing(int records) {
        this.records = records;
    }

    public static void main(String[] arguments) throws IOException, InterruptedException, ExecutionException {
        var sharing = new Sharing(Integer.parseInt(arguments[1]));
        Turns.takeWarm(Integer.parseInt(arguments[0]), sharing::prepare, sharing::measure);
    }

    private void prepare(Turns.Turn turn) throws IOException, InterruptedException, ExecutionException {
        try (var admin = Admin.create(turn.client());
                var producer =
                        new KafkaProducer<>(turn.client(), new ByteArraySerializer(), new ByteArraySerializer())) {
            ReplicatedTopic.create(admin, TOPIC, PARTITIONS, turn.cluster().nodes());
            for (int i = 0; i < records; i++) {
                var _ = producer.send(new ProducerRecord<>(TOPIC, i % PARTITIONS, null, new byte[RECORD_BYTES]));
            }
        }
        measure(turn);
    }

    private void measure(Turns.Turn turn) throws IOException, InterruptedException, ExecutionException {
        for (int members : List.of(1, 8, 32)) {
            String group = "%s-%s".formatted(turn.round(), members);
            try (var admin = Admin.create(turn.client())) {
                var starts = IntStream.range(0, PARTITIONS)
                        .boxed()
                        .collect(Collectors.toMap(index -> new TopicPartition(TOPIC, index), _ -> 0L));
                admin.alterShareGroupOffsets(group, starts).all().get();
                measure(turn, admin, group, members);
            }
        }
    }

    /// Measures once all members have joined. Skips the last quarter, in which partitions drain one by one.
    private void measure(Turns.Turn turn, Admin admin, String group, int members)
            throws IOException, InterruptedException, ExecutionException {
        var isAssigned = new AtomicBoolean();
        var taken = new AtomicLong();
        long enough = records * 3L / 4;
        try (var threads = Executors.newFixedThreadPool(members)) {
            for (int i = 0; i < members; i++) {
                threads.execute(() -> work(turn, group, isAssigned, taken, enough));
            }
            awaitAssignment(admin, group, members);
            long before = taken.get();
            double cpuBefore = turn.cpuSeconds();
            long beginNs = System.nanoTime();
            isAssigned.set(true);
            while (taken.get() < enough) {
                Thread.sleep(5);
            }
            turn.add(
                    members + " members: records/s",
                    (double) (enough - before) * 1e9 / (double) (System.nanoTime() - beginNs));
            turn.add(
                    members + " members: broker CPU s/million",
                    (turn.cpuSeconds() - cpuBefore) * 1e6 / (double) (enough - before));
        }
    }

    private static void awaitAssignment(Admin admin, String group, int members)
            throws InterruptedException, ExecutionException {
        long settled = 0;
        while (settled < members) {
            Thread.sleep(500);
            var state = admin.describeShareGroups(List.of(group))
                    .all()
                    .get()
                    .values()
                    .iterator()
                    .next();
            settled = state.members().stream()
                    .filter(member -> member.memberEpoch() == state.groupEpoch())
                    .count();
        }
    }

    private static void work(Turns.Turn turn, String group, AtomicBoolean isAssigned, AtomicLong taken, long enough) {
        Map<String, Object> settings = turn.client();
        settings.put("group.id", group);
        try (var member =
                new KafkaShareConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            member.subscribe(List.of(TOPIC));
            while (taken.addAndGet(member.poll(Duration.ofMillis(100)).count()) < enough) {
                for (int i = 0; i < 100 && !isAssigned.get(); i++) {
                    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(5));
                }
            }
        }
    }
}
