package io.highwater.relay.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.debezium.connector.base.QueueProvider;
import io.debezium.pipeline.DataChangeEvent;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.jupiter.api.Test;

class WakingQueueTest {
    private static final Duration LONG = Duration.ofMinutes(5);
    private static final Duration SHORT = Duration.ofMillis(20);

    private final WakingQueue queue = new WakingQueue();

    @Test
    void everythingThatIsQueuedIsOneBatchInItsOrder() {
        List.of("a", "b", "c").forEach(row -> queue.enqueue(event(row)));

        assertThat(take(LONG)).containsExactly("a", "b", "c");
        assertThat(queue.size()).isZero();
    }

    @Test
    void aRowEndsTheWait() throws Exception {
        var taken = CompletableFuture.supplyAsync(() -> take(LONG));

        queue.enqueue(event("a"));

        assertThat(taken.get(1, TimeUnit.MINUTES)).containsExactly("a");
    }

    @Test
    void largeRowsFillTheQueueByTheirSize() {
        queue.configure(Map.of("max.queue.size", "10", WakingQueue.MEMORY, "10000"));
        queue.enqueue(event("x".repeat(10_000)));

        assertThat(queue.size()).isGreaterThanOrEqualTo(10);
        assertThat(take(LONG)).hasSize(1);
        assertThat(queue.size()).isZero();
    }

    @Test
    void theWaitForABatchHasALimit() {
        var begin = System.nanoTime();

        assertThat(take(SHORT)).isEmpty();

        assertThat(System.nanoTime() - begin).isGreaterThanOrEqualTo(SHORT.toNanos());
    }

    private List<Object> take(Duration limit) {
        try {
            return queue.take(limit).stream().map(SourceRecord::value).toList();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static DataChangeEvent event(String row) {
        var record = new SourceRecord(Map.of(), Map.of(), "outbox", Schema.STRING_SCHEMA, row);
        return new DataChangeEvent(record) {
            @Override
            public long objectSize() {
                return row.length();
            }
        };
    }

    @Test
    void theConnectorFindsItByItsTypeAndTheTaskByItsSource() {
        var found = ServiceLoader.load(QueueProvider.class).stream()
                .map(ServiceLoader.Provider::get)
                .filter(provider -> provider.name().equals("waking"))
                .findFirst()
                .orElseThrow();

        found.configure(Map.of("topic.prefix", "orders"));

        assertThat(WakingQueue.of("orders")).isSameAs(found);
        found.close();
        assertThat(WakingQueue.of("orders")).isNull();
    }
}
