package io.highwater.runner.rebalance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class ReassignmentPlanTest {
    private static final List<Integer> BROKERS = List.of(1, 2, 3, 4);

    @Test
    void theNewcomerGetsItsShareOfReplicasAndLeaders() {
        Map<TopicPartition, List<Integer>> before = partitions(16);

        Map<TopicPartition, List<Integer>> moves = ReassignmentPlan.plan(before, BROKERS, 4);

        var after = new HashMap<>(before);
        after.putAll(moves);
        assertThat(moves).hasSize(12);
        assertThat(after.values()).allSatisfy(ids -> assertThat(ids).hasSize(3).doesNotHaveDuplicates());
        for (int broker : BROKERS) {
            assertThat(after.values().stream().filter(ids -> ids.contains(broker)))
                    .as("replicas of %s", broker)
                    .hasSize(12);
            assertThat(after.values().stream().filter(ids -> ids.getFirst() == broker))
                    .as("leaderships of %s", broker)
                    .hasSizeBetween(3, 5);
        }
    }

    @Test
    void nothingMovesButToTheNewcomer() {
        Map<TopicPartition, List<Integer>> before = partitions(30);

        ReassignmentPlan.plan(before, BROKERS, 4).forEach((partition, after) -> {
            var added = new HashSet<>(after);
            before.getOrDefault(partition, List.of()).forEach(added::remove);
            assertThat(added).as("%s", partition).containsExactly(4);
        });
    }

    @Test
    void whoHasItsShareGetsNoMore() {
        var settled = new HashMap<>(partitions(16));
        settled.putAll(ReassignmentPlan.plan(settled, BROKERS, 4));

        assertThat(ReassignmentPlan.plan(settled, BROKERS, 4)).isEmpty();
    }

    /// Creates partitions on three brokers, with leaders assigned round-robin.
    private static Map<TopicPartition, List<Integer>> partitions(int count) {
        var partitions = new HashMap<TopicPartition, List<Integer>>();
        for (int number = 0; number < count; number++) {
            var replicas = new ArrayList<>(List.of(1, 2, 3));
            Collections.rotate(replicas, number);
            partitions.put(new TopicPartition("topic-" + number % 4, number / 4), replicas);
        }
        return partitions;
    }
}
