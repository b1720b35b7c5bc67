package io.highwater.features.benchmarks;

import io.highwater.outbox.web.IdempotencyKey;
import java.util.List;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

@RestController
record ItemController(Effects effects) {

    @PostMapping("/items")
    Item add(@RequestBody Item item, IdempotencyKey key) {
        return key.once(item, Item.class, () -> {
            effects.add("request", List.of(item));
            return item;
        });
    }
}
