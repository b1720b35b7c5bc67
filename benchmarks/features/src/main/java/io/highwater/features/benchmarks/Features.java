package io.highwater.features.benchmarks;

import io.highwater.outbox.Outbox;
import io.highwater.outbox.OutboxMessage;
import io.highwater.outbox.Schedule;
import io.highwater.outbox.web.IdempotencyKey;
import io.highwater.saga.Sagas;
import java.io.File;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.springframework.http.client.SimpleClientHttpRequestFactory;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.web.client.RestClient;

/// Uses each feature for a list of items, and returns the time until the last of them has taken effect.
@Component
class Features {

    private static final Duration SAGA_TIMEOUT = Duration.ofMinutes(10);

    /// @param size the smaller number of items
    record Feature(String name, int size, Run run) {}

    interface Run {
        Duration time(List<Item> items) throws IOException, InterruptedException;
    }

    private interface Work {
        void run() throws IOException, InterruptedException;
    }

    private final Outbox outbox;
    private final Sagas sagas;
    private final TransactionOperations transactions;
    private final Effects effects;
    private final Listeners listeners;
    private final RestClient service = RestClient.builder()
            .requestFactory(new SimpleClientHttpRequestFactory())
            .baseUrl("http://localhost:8052")
            .build();
    private int itemsInModel;

    Features(Outbox outbox, Sagas sagas, TransactionOperations transactions, Effects effects, Listeners listeners) {
        this.outbox = outbox;
        this.sagas = sagas;
        this.transactions = transactions;
        this.effects = effects;
        this.listeners = listeners;
    }

    List<Feature> all() {
        return List.of(
                new Feature("append", 500, items -> timed(() -> items.forEach(item -> send("unread", List.of(item))))),
                new Feature("typed-listener", 500, items -> deliver("single", items)),
                new Feature("list-listener", 2_000, items -> deliver("list", items)),
                new Feature("many-keys", 300, items -> deliver("keys", items)),
                new Feature("scheduled", 1_000, items -> schedule(items, Schedule.after(Duration.ofMillis(100)))),
                new Feature("scheduled-overdue", 1_000, items -> schedule(items, Schedule.at(Instant.EPOCH))),
                new Feature(
                        "sagas",
                        100,
                        items -> runSagas(items.stream().map(List::of).toList())),
                new Feature("fan-out", 100, items -> runSagas(List.of(items))),
                new Feature("redrive", 100, this::redrive),
                new Feature("replay", 5_000, this::replay),
                new Feature("idempotent-request", 100, this::requestTwice));
    }

    private Duration deliver(String topic, List<Item> items) throws IOException, InterruptedException {
        send(topic, items);
        return timed(() -> effects.await(items.size()));
    }

    private Duration schedule(List<Item> items, Schedule schedule) throws IOException, InterruptedException {
        return timed(() -> {
            together(items, item -> outbox.append(OutboxMessage.of("list", item.key(), item), schedule));
            effects.await(items.size());
        });
    }

    private Duration runSagas(List<List<Item>> lists) throws IOException, InterruptedException {
        return timed(() -> {
            var ids = lists.stream()
                    .map(items ->
                            sagas.start(FanOutSaga.TYPE, items.getFirst().id().toString(), new FanOutSaga.Data(items)))
                    .toList();
            effects.await(lists.stream().mapToInt(List::size).sum());
            ids.stream()
                    .map(id -> sagas.whenEnded(id, FanOutSaga.Data.class, SAGA_TIMEOUT))
                    .toList()
                    .forEach(CompletableFuture::join);
        });
    }

    private Duration redrive(List<Item> items) throws IOException, InterruptedException {
        listeners.isBroken = true;
        send("fragile", items);
        listeners.failures.acquire(items.size());
        listeners.isBroken = false;
        Thread.sleep(Duration.ofSeconds(1)); // The last dead letter is still on its way.
        return timed(() -> {
            highwater("redrive", "fragile", "--rate", "10000", "--reason", "a benchmark");
            effects.await(items.size());
        });
    }

    /// A replay reads the whole topic, so this only fills it up to the number of items.
    private Duration replay(List<Item> items) throws IOException, InterruptedException {
        deliver("model", items.subList(itemsInModel, items.size()));
        itemsInModel = items.size();
        return timed(() -> {
            highwater("replay", "model", "--reason", "a benchmark");
            effects.await(items.size());
        });
    }

    private Duration requestTwice(List<Item> items) throws IOException, InterruptedException {
        return timed(() -> {
            items.forEach(this::request);
            items.forEach(this::request);
            effects.await(items.size());
        });
    }

    private void request(Item item) {
        service.post()
                .uri("/items")
                .header(IdempotencyKey.HEADER, item.id().toString())
                .body(item)
                .retrieve()
                .body(Item.class);
    }

    private void send(String topic, List<Item> items) {
        together(items, item -> outbox.append(topic, item.key(), item));
    }

    private void together(List<Item> items, Consumer<Item> work) {
        transactions.executeWithoutResult(_ -> items.forEach(work));
    }

    private static void highwater(String... arguments) throws IOException, InterruptedException {
        var command = new ProcessBuilder(new ArrayList<>(List.of("./highwater")))
                .directory(new File(Objects.requireNonNull(System.getenv("BENCHMARK_PROJECT"))))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(new File("target/logs/project.log")));
        command.command().addAll(List.of(arguments));
        command.environment().keySet().removeIf(name -> name.startsWith("HIGHWATER_")); // They are for this service.
        if (command.start().waitFor() != 0) {
            throw new IOException(command.command() + " has failed; see target/logs");
        }
    }

    private static Duration timed(Work work) throws IOException, InterruptedException {
        var beganNs = System.nanoTime();
        work.run();
        return Duration.ofNanos(System.nanoTime() - beganNs);
    }
}
