package io.highwater.broker.core.limit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BudgetTest {
    private final List<String> refused = new ArrayList<>();
    private long used;
    private final Budget budget = new Budget(1_000, new Usage() {
        @Override
        public void changed(long amount) {
            used += amount;
        }

        @Override
        public void refused(String owner) {
            refused.add(owner);
        }
    });

    @Test
    void eachGreedyOwnerLeavesSomethingForTheNext() {
        assertThat(List.of(takeAll("a"), takeAll("b"), takeAll("c"))).containsExactly(800L, 160L, 32L);
        assertThat(refused).containsExactly("a", "b", "c");
        assertThat(used).isEqualTo(992);
    }

    @Test
    void whatIsLoadedMayExceedItAndCanBeGivenBack() {
        budget.add("a", 2_000);

        assertThat(budget.tryTake("b", 1)).isFalse();
        assertThat(budget.tryTake("a", -1_900)).isTrue();
        assertThat(budget.tryTake("b", 1)).isTrue();
    }

    @Test
    void aClosedBudgetCountsNothing() {
        budget.add("a", 5);
        budget.close();
        budget.add("a", -5);

        assertThat(used).isZero();
    }

    private long takeAll(String owner) {
        return Stream.generate(() -> budget.tryTake(owner, 1))
                .takeWhile(isTaken -> isTaken)
                .count();
    }
}
