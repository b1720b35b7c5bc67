package io.highwater.features.benchmarks;

import io.highwater.outbox.consume.ResetHandler;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

/// One listener of each kind, on the topic that has its group's name.
@Component
class Listeners {

    private static final Duration REMOTE_CALL = Duration.ofMillis(10);

    final Semaphore failures = new Semaphore(0);
    volatile boolean isBroken;

    private final Effects effects;

    Listeners(Effects effects) {
        this.effects = effects;
    }

    @KafkaListener(groupId = "single", topics = "single")
    void single(Item item) {
        effects.add("single", List.of(item));
    }

    @KafkaListener(groupId = "list", topics = "list")
    void list(List<Item> items) {
        effects.add("list", items);
    }

    @KafkaListener(groupId = "keys", topics = "keys")
    void keys(Item item) throws InterruptedException {
        Thread.sleep(REMOTE_CALL);
        effects.add("keys", List.of(item));
    }

    @KafkaListener(groupId = "fragile", topics = "fragile")
    void fragile(Item item) {
        if (isBroken) {
            failures.release();
            throw new IllegalStateException("the handler is broken");
        }
        effects.add("fragile", List.of(item));
    }

    @KafkaListener(groupId = "model", topics = "model")
    void model(List<Item> items) {
        effects.add("model", items);
    }

    @ResetHandler(groupId = "model")
    void clear() {
        effects.clear("model");
    }
}
