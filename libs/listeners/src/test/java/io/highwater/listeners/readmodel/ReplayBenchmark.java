package io.highwater.listeners.readmodel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.highwater.listeners.readmodel.Accounts.Entry;
import io.highwater.outbox.AfterCommit;
import io.highwater.outbox.consume.ReadModels;
import io.highwater.outbox.consume.ResetHandler;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.databind.json.JsonMapper;

/// Replays events through a list listener that inserts a row for each, beside a plain consumer with the same batched
/// inserts. All settings are the defaults. The times run until the last row is committed.
class ReplayBenchmark extends AccountsFixture {
    /// The table that both fill.
    static class Rows {
        private final JdbcTemplate jdbc;
        private final AtomicInteger count = new AtomicInteger();
        private volatile long lastNs;

        Rows(DataSource database) {
            jdbc = new JdbcTemplate(database);
            jdbc.execute("CREATE TABLE IF NOT EXISTS entry (number integer PRIMARY KEY, account text NOT NULL)");
            clear();
        }

        @KafkaListener(id = "accounts", groupId = TOPIC, topics = TOPIC)
        void on(List<Entry> entries) {
            jdbc.batchUpdate(
                    "INSERT INTO entry VALUES (?, ?)",
                    entries.stream()
                            .map(entry -> new Object[] {entry.number(), entry.account()})
                            .toList());
            AfterCommit.run(() -> {
                lastNs = System.nanoTime();
                count.addAndGet(entries.size());
            });
        }

        @ResetHandler
        final void clear() {
            jdbc.execute("TRUNCATE entry");
            count.set(0);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {100_000, 1_000_000})
    void replay(int events) throws Exception {
        usePartitions(6);
        sendEntries(events);

        application(Rows.class).run(context -> {
            var rows = context.getBean(Rows.class);
            awaitAll(context, rows);
            for (var round = 1; round <= 3; round++) {
                var isExpired = round == 3;
                if (isExpired) {
                    expireInbox(context);
                }
                var startNs = System.nanoTime();
                context.getBean(ReadModels.class).replay(name, REQUEST);
                var heapMb = List.of(heapMbAt(rows, events / 10), heapMbAt(rows, events / 10 * 9));
                awaitAll(context, rows);
                var replaySeconds = (rows.lastNs - startNs) / 1e9;
                var plainSeconds = plainSeconds(context, rows);
                System.out.printf(
                        Locale.ROOT,
                        "%s events, inbox %s: replay %.1f s (%.0f/s), plain %.1f s (%.0f/s), live heap at 10%% and 90%% %s MB%n",
                        events,
                        isExpired ? "expired" : "whole",
                        replaySeconds,
                        events / replaySeconds,
                        plainSeconds,
                        events / plainSeconds,
                        heapMb);
            }
        });
    }

    private static long heapMbAt(Rows rows, int count) {
        await().forever().pollInterval(Duration.ofMillis(20)).until(() -> rows.count.get() >= count);
        var memory = ManagementFactory.getMemoryMXBean();
        memory.gc();
        return memory.getHeapMemoryUsage().getUsed() >> 20;
    }

    private void awaitAll(ApplicationContext context, Rows rows) {
        await().atMost(Duration.ofMinutes(15)).until(() -> rows.count.get() >= sent);
        awaitCaughtUp(context);
        assertThat(jdbc.sql("SELECT count(*) FROM entry").query(Integer.class).single())
                .isEqualTo(sent);
    }

    private double plainSeconds(ApplicationContext context, Rows rows) {
        var transactions = new TransactionTemplate(context.getBean(PlatformTransactionManager.class));
        var startNs = System.nanoTime();
        rows.clear();
        try (var consumer = new KafkaConsumer<>(CLIENT, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.assign(IntStream.range(0, partitions)
                    .mapToObj(it -> new TopicPartition(name, it))
                    .toList());
            consumer.seekToBeginning(consumer.assignment());
            while (rows.count.get() < sent) {
                var entries = new ArrayList<Entry>();
                consumer.poll(Duration.ofSeconds(1))
                        .forEach(record -> entries.add(JsonMapper.shared().readValue(record.value(), Entry.class)));
                transactions.executeWithoutResult(_ -> rows.on(entries));
            }
        }
        return (rows.lastNs - startNs) / 1e9;
    }
}
