package io.highwater.broker.server.runtime.shard;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ScatterGatherTest {
    private final ManualShard shard = new ManualShard();
    private final List<CompletableFuture<String>> parts = List.of(new CompletableFuture<>(), new CompletableFuture<>());

    @Test
    void slowPartsLeaveTheShardToOthersInBetween() {
        var started = new ArrayList<Integer>();
        var all = ScatterGather.gatherInTurns(shard, List.of(0, 1), _ -> shard, part -> {
            started.add(part);
            shard.pass(1);
            return CompletableFuture.completedFuture(part);
        });
        assertThat(started).containsExactly(0);

        shard.pass(0);

        assertThat(all).isCompletedWithValue(List.of(0, 1));
    }

    @Test
    void resultsComeInTheOrderOfTheParts() {
        var all = ScatterGather.gather(shard, List.of(0, 1), _ -> shard, parts::get)
                .toCompletableFuture();

        parts.get(1).complete("second");
        parts.get(0).complete("first");

        assertThat(all).isCompletedWithValue(List.of("first", "second"));
    }

    @Test
    void aFailureIsToldOnlyWhenNoPartIsAtWorkAnyMore() {
        var all = ScatterGather.gather(shard, List.of(0, 1), _ -> shard, parts::get)
                .toCompletableFuture();

        parts.get(0).completeExceptionally(new IllegalStateException("broken"));

        assertThat(all).isNotDone();
        parts.get(1).complete("second");
        assertThat(all).isCompletedExceptionally();
    }
}
