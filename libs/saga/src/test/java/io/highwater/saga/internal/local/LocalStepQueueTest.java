package io.highwater.saga.internal.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.highwater.outbox.internal.tenant.Tenancy;
import io.highwater.saga.engine.Leg;
import io.highwater.saga.internal.execution.LocalStepKey;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LocalStepQueueTest {
    /// In a Spring Boot jar, the system's class loader has none of the application's classes.
    @Test
    void aStepRunsWithTheClassLoaderOfTheApplication() throws Exception {
        var application = new ClassLoader() {};
        var seen = new CompletableFuture<ClassLoader>();
        var created = new FutureTask<>(() -> new LocalStepQueue(
                (_, _) -> seen.complete(Thread.currentThread().getContextClassLoader()), 2, Tenancy.NONE));
        var startup = new Thread(created);
        startup.setContextClassLoader(application);
        startup.start();
        var queue = created.get();
        queue.start();
        try {
            queue.add(new UUID(0, 1), new LocalStepKey("trip", Leg.ACTION, "a"));

            assertThat(seen.get(1, TimeUnit.MINUTES)).isSameAs(application);
        } finally {
            queue.stop();
        }
    }

    @Test
    void twoStepsThatHangLeaveAThreadForAThird() {
        var gate = new Semaphore(0);
        var begun = new CopyOnWriteArrayList<String>();
        var queue = new LocalStepQueue(
                (_, code) -> {
                    begun.add(code.step());
                    gate.acquireUninterruptibly();
                },
                4,
                Tenancy.NONE);
        queue.start();
        try {
            for (var step : List.of("a", "b", "c")) {
                IntStream.range(0, 3)
                        .forEach(saga -> queue.add(new UUID(0, saga), new LocalStepKey("trip", Leg.ACTION, step)));
            }
            await().atMost(Duration.ofMinutes(1)).until(() -> begun.size() == 4);
            assertThat(begun).containsExactlyInAnyOrder("a", "a", "b", "c");

            gate.release(9);
            await().atMost(Duration.ofMinutes(1)).until(() -> begun.size() == 9);
        } finally {
            queue.stop();
        }
    }
}
