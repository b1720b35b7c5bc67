package io.highwater.features.benchmarks;

import io.highwater.contracts.MessageType;
import java.util.List;
import java.util.UUID;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/// The message of every feature.
@MessageType("Item.v1")
record Item(UUID id, String key, String text) {

    private static final int LONGEST_TEXT = 1_000;

    /// Returns items with texts of random lengths, of which about five share a key.
    static List<Item> random(int count, RandomGenerator random) {
        return Stream.generate(() -> new Item(
                        new UUID(random.nextLong(), random.nextLong()),
                        "key-" + random.nextInt(count / 5),
                        "x".repeat(random.nextInt(LONGEST_TEXT))))
                .limit(count)
                .toList();
    }
}
