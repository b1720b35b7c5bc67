package io.highwater.saga;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.highwater.saga.engine.SagaDefinition;
import io.highwater.saga.engine.TripSaga.Paid;
import io.highwater.saga.engine.TripSaga.Trip;
import io.highwater.testing.TestDatabase;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/// Measures how long after a saga's end its waiting HTTP request is answered. 1,000 requests wait on two instances, and
/// a third ends their sagas one by one. Runs only when selected by name.
class WaitBenchmark extends BareApplication {
    private static final int REQUESTS = 1000;
    private static final int ROUNDS = 3;
    private static final Duration BETWEEN_ENDS = Duration.ofMillis(10);
    private static final AtomicInteger WAITING = new AtomicInteger();

    @EnableAutoConfiguration
    @RestController
    static class Instance {
        @Bean
        static SagaDefinition<Trip> trip() {
            return paying("trip");
        }

        private final Sagas sagas;

        Instance(Sagas sagas) {
            this.sagas = sagas;
        }

        @GetMapping("/trips/{id}")
        CompletableFuture<String> outcome(@PathVariable UUID id) {
            WAITING.incrementAndGet();
            return sagas.whenEnded(id, Trip.class, Duration.ofMinutes(2))
                    .thenApply(end -> end.status().name());
        }
    }

    @Test
    void aThousandRequestsWaitOnTwoInstances() throws InterruptedException {
        try (var one = start();
                var two = start();
                var ending = start();
                var http = HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .executor(Executors.newVirtualThreadPerTaskExecutor())
                        .build()) {
            for (int round = 0; round <= ROUNDS; round++) {
                System.out.println((round == 0 ? "warm-up: " : "") + measure(http, List.of(one, two), ending));
            }
        }
    }

    private static String measure(
            HttpClient http, List<ConfigurableApplicationContext> waiting, ConfigurableApplicationContext ending)
            throws InterruptedException {
        var ids = Stream.generate(() -> ending.getBean(Sagas.class)
                        .start("trip", UUID.randomUUID().toString(), ADA))
                .limit(REQUESTS)
                .toList();
        var threadsBefore = ManagementFactory.getThreadMXBean().getThreadCount();
        var answeredNs = new ArrayList<CompletableFuture<Long>>();
        WAITING.set(0);
        for (var id : ids) {
            var port = waiting.get(answeredNs.size() % 2).getEnvironment().getProperty("local.server.port");
            var request = HttpRequest.newBuilder(URI.create("http://localhost:%s/trips/%s".formatted(port, id)));
            answeredNs.add(
                    http.sendAsync(request.build(), BodyHandlers.ofString()).thenApply(response -> {
                        var nowNs = System.nanoTime();
                        assertThat(response.body()).isEqualTo("COMPLETED");
                        return nowNs;
                    }));
        }
        await().atMost(Duration.ofMinutes(1)).until(() -> WAITING.get() == REQUESTS);
        var threads = ManagementFactory.getThreadMXBean().getThreadCount() - threadsBefore;

        var endedNs = new ArrayList<Long>();
        for (var id : ids) {
            reply(ending, id, new Paid());
            endedNs.add(System.nanoTime());
            Thread.sleep(BETWEEN_ENDS);
        }

        var millis = IntStream.range(0, REQUESTS)
                .mapToLong(i -> (answeredNs.get(i).join() - endedNs.get(i)) / 1_000_000)
                .sorted()
                .toArray();
        return "%s more platform threads; median %s ms, 99th percentile %s ms, longest %s ms"
                .formatted(threads, millis[REQUESTS / 2], millis[REQUESTS * 99 / 100], millis[REQUESTS - 1]);
    }

    private static ConfigurableApplicationContext start() {
        return SpringApplication.run(
                Instance.class,
                "--server.address=localhost",
                "--server.port=0",
                "--logging.level.root=ERROR",
                "--spring.threads.virtual.enabled=true",
                "--spring.mvc.async.request-timeout=2m",
                "--spring.datasource.url=" + TestDatabase.jdbcUrl("sagas"),
                "--spring.datasource.username=sagas",
                "--spring.datasource.password=sagas",
                "--spring.kafka.bootstrap-servers=localhost:1",
                "--spring.kafka.listener.auto-startup=false",
                "--highwater.saga.scan-interval=1h");
    }
}
