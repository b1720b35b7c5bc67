package io.highwater.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.CannotGetJdbcConnectionException;

class WaitersTest {
    private static final Duration LONG = Duration.ofMinutes(1);

    @Test
    void oneQueryServesAllWaiters() {
        var allWait = new CompletableFuture<Boolean>();
        List<Integer> queried = new CopyOnWriteArrayList<>();
        var waiters = new Waiters<Integer, Integer>("test", keys -> {
            allWait.join();
            queried.add(keys.size());
            return keys.stream().collect(Collectors.toMap(Function.identity(), key -> -key));
        });

        var waits = IntStream.range(0, 1000)
                .mapToObj(key -> waiters.await(key, LONG))
                .toList();
        allWait.complete(true);

        assertThat(waits.stream().mapToInt(CompletableFuture::join).sum()).isEqualTo(-499_500);
        assertThat(queried).hasSizeBetween(1, 2);
    }

    @Test
    void aWaitOutlastsAnOutage() {
        var queries = new AtomicInteger();
        var waiters = new Waiters<String, String>("test", _ -> {
            if (queries.incrementAndGet() < 3) {
                throw new CannotGetJdbcConnectionException("down");
            }
            return Map.of("key", "value");
        });

        assertThat(waiters.await("key", LONG)).succeedsWithin(LONG).isEqualTo("value");
    }

    @Test
    void aWaitTimesOutDuringAnOutage() {
        var waiters = new Waiters<String, String>("test", _ -> {
            throw new CannotGetJdbcConnectionException("down");
        });

        var wait = waiters.await("key", Duration.ZERO);

        assertThat(wait).failsWithin(LONG).withThrowableThat().withCauseInstanceOf(TimeoutException.class);
    }

    @Test
    void aDefectOfTheQueryFailsTheWait() {
        var waiters = new Waiters<String, String>("test", _ -> {
            throw new IllegalStateException("no such table");
        });

        assertThat(waiters.await("key", LONG))
                .failsWithin(LONG)
                .withThrowableThat()
                .withMessageContaining("no such table");
    }

    @Test
    void aStageThatBlocksDelaysNoOtherWait() {
        var registered = new CompletableFuture<Boolean>();
        var waiters =
                new Waiters<String, String>("test", _ -> registered.join() ? Map.of("one", "1", "two", "2") : Map.of());

        var nested = waiters.await("one", LONG)
                .thenApply(_ -> waiters.await("two", LONG).join());
        registered.complete(true);

        assertThat(nested).succeedsWithin(LONG).isEqualTo("2");
    }
}
