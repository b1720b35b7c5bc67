package io.highwater.order.admission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.dao.QueryTimeoutException;

/// Tests a bulkhead for two connections, with one order waiting for the database and a second one queued.
class PlacementBulkheadTest {
    private volatile Instant now = Instant.EPOCH;
    private final PlacementBulkhead bulkhead = new PlacementBulkhead(2, () -> now);
    private final CompletableFuture<String> answer = new CompletableFuture<>();
    private final CompletableFuture<String> later = new CompletableFuture<>();
    private Thread second;

    @BeforeEach
    void fill() {
        awaitDatabase(place(answer));
        second = queue();
    }

    @AfterEach
    void answerAll() {
        answer.complete("");
        later.complete("");
    }

    @Test
    void aSlowAnswerLetsOnlyTheNextOneIn() {
        now = now.plus(PlacementBulkhead.OUTAGE_AFTER);
        answer.complete("placed");

        awaitDatabase(second);
        assertThat(queue().getState()).isEqualTo(Thread.State.TIMED_WAITING);
    }

    @Test
    void inAnOutageNoRequestWaitsForATurn() {
        var third = queue();
        now = now.plus(PlacementBulkhead.OUTAGE_AFTER);
        awaitDatabase(place(later));

        answer.completeExceptionally(new QueryTimeoutException("no answer"));

        awaitDatabase(second);
        awaitDatabase(third);
    }

    private Thread queue() {
        var request = place(later);
        await().atMost(Duration.ofSeconds(30)).until(() -> request.getState() == Thread.State.TIMED_WAITING);
        return request;
    }

    private Thread place(CompletableFuture<String> database) {
        return Thread.ofPlatform().uncaughtExceptionHandler((_, _) -> {}).start(() -> bulkhead.execute(database::join));
    }

    private static void awaitDatabase(Thread request) {
        await().atMost(Duration.ofSeconds(30)).until(() -> request.getState() == Thread.State.WAITING);
    }
}
