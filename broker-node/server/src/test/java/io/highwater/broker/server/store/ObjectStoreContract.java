package io.highwater.broker.server.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Contract tests for the behavior that tiered storage requires of every object store.
abstract class ObjectStoreContract {
    private ObjectStore store;

    /// Opens an empty store.
    abstract ObjectStore open();

    @BeforeEach
    void openIt() {
        store = open();
    }

    @AfterEach
    void closeIt() {
        store.close();
    }

    @Test
    void aRangeIsWhatWasWrittenThere() {
        var content = new byte[3_000_000];
        new Random(1).nextBytes(content);
        store.put("a/large", ObjectStore.Content.of(content));
        var range = ByteBuffer.allocate(1_000_001);

        assertThat(store.read("a/large", 1_999_999, range.capacity(), (piece, at) -> range.put((int) at, piece)))
                .isTrue();
        assertThat(range).isEqualTo(ByteBuffer.wrap(content, 1_999_999, range.capacity()));
    }

    @Test
    void whatIsMissingIsNoError() {
        put("a/short");

        assertThat(store.get("a/none")).isEmpty();
        assertThat(store.read("a/none", 0, 1, (_, _) -> {})).isFalse();
        assertThat(store.read("a/short", 0, 7, (_, _) -> {})).isTrue();
        assertThat(store.read("a/short", 3, 100, (_, _) -> {})).isFalse();
        assertThat(store.read("a/short", 100, 1, (_, _) -> {})).isFalse();
        store.delete("b/none");
        assertThat(store.list("b/")).isEmpty();
    }

    @Test
    void aConditionalWriteNeedsThePresentVersion() {
        String first = replace(ObjectStore.ABSENT, "one").orElseThrow();
        assertThat(replace(ObjectStore.ABSENT, "other")).isEmpty();
        String second = replace(first, "two").orElseThrow();
        assertThat(replace(first, "late")).isEmpty();

        assertThat(store.get("a/manifest").orElseThrow().version()).isEqualTo(second);
        assertThat(store.get("a/manifest").orElseThrow().content())
                .asString(UTF_8)
                .isEqualTo("two");
    }

    @Test
    void ofRacingWritesOneWins() throws InterruptedException {
        String version = replace(ObjectStore.ABSENT, "first").orElseThrow();
        try (var threads = Executors.newFixedThreadPool(8)) {
            var writes = IntStream.range(0, 8)
                    .<Callable<Optional<String>>>mapToObj(writer -> () -> replace(version, "writer " + writer))
                    .toList();
            assertThat(threads.invokeAll(writes).stream().flatMap(write -> write.resultNow().stream()))
                    .containsExactly(store.get("a/manifest").orElseThrow().version());
        }
    }

    @Test
    void refusedWritesDoNotMakeOthersFail() throws InterruptedException {
        assertThat(replace(ObjectStore.ABSENT, "first")).isPresent();
        Callable<Optional<String>> late = () -> replace(ObjectStore.ABSENT, "late");
        try (var threads = Executors.newFixedThreadPool(8)) {
            assertThat(threads.invokeAll(Collections.nCopies(200, late)))
                    .allSatisfy(write -> assertThat(write.get()).isEmpty());
        }
    }

    @Test
    void aListingHasAllBelowItsFolder() {
        List.of("t/1/a", "t/1/gone", "t/1/deep/b", "t/10/c").forEach(this::put);
        store.delete("t/1/gone");

        assertThat(store.list("t/1/")).containsExactlyInAnyOrder("t/1/a", "t/1/deep/b");
        assertThat(store.folders("t/")).containsExactlyInAnyOrder("t/1/", "t/10/");
        assertThat(store.folders("t/1/")).containsExactly("t/1/deep/");
        assertThat(store.folders("none/")).isEmpty();
        assertThat(store.list("t/", 1, key -> !key.endsWith("a")))
                .singleElement()
                .isIn("t/1/deep/b", "t/10/c");
    }

    @Test
    @Tag("full")
    void aListingGoesBeyondOnePage() {
        List<String> keys =
                IntStream.range(0, 1_001).mapToObj(number -> "many/" + number).toList();
        keys.parallelStream().forEach(this::put);

        assertThat(store.list("many/")).containsExactlyInAnyOrderElementsOf(keys);
    }

    private void put(String key) {
        store.put(key, ObjectStore.Content.of(key.getBytes(UTF_8)));
    }

    private Optional<String> replace(String version, String text) {
        return store.replace("a/manifest", version, text.getBytes(UTF_8));
    }
}
