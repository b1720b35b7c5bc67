package io.highwater.broker.core.group.assignor;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.broker.core.group.state.Topic;
import io.highwater.broker.protocol.Uuid;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class AssignorTest {
    private static final Topic ORDERS = new Topic("orders", new Uuid(1, 1), 5);
    private static final Topic PAYMENTS = new Topic("payments", new Uuid(1, 2), 5);

    @Test
    void rangeGivesTheSameNumbersOfEachTopicAndStaticMembersComeFirst() {
        var members = List.of(
                new SubscriptionGroup.Candidate("a", null, Set.of()),
                new SubscriptionGroup.Candidate("b", "static", Set.of()));

        var targets = Assignor.RANGE.assign(List.of(new SubscriptionGroup(List.of(ORDERS, PAYMENTS), members)));

        assertThat(targets.get("b")).extracting(Partition::index).containsExactly(0, 1, 2, 0, 1, 2);
        assertThat(targets.get("a")).extracting(Partition::index).containsExactly(3, 4, 3, 4);
    }

    @Test
    void uniformMovesNoMoreThanBalanceNeedsWhileMembersComeAndGo() {
        var random = new Random(1);
        var topics = List.of(new Topic("large", new Uuid(1, 3), 61), ORDERS);
        var members = new ArrayList<>(List.of("first"));
        var before = Assignor.UNIFORM.assign(List.of(subscriptionGroup(topics, members, Map.of())));
        for (var step = 0; step < 300; step++) {
            var leaves = members.size() > 1 && random.nextInt(5) < 2;
            var changed = leaves ? members.remove(random.nextInt(members.size())) : "member-" + step;
            if (!leaves) {
                members.add(changed);
            }

            var after = Assignor.UNIFORM.assign(List.of(subscriptionGroup(topics, members, before)));

            var each = 66 / members.size();
            assertThat(after.values()).allMatch(target -> target.size() == each || target.size() == each + 1);
            assertThat(moves(before, after))
                    .isEqualTo(leaves ? before.get(changed).size() : each);
            before = after;
        }
    }

    @ParameterizedTest
    @EnumSource
    void eachPartitionGoesToOneOfItsSubscribersAndASecondRunMovesNothing(Assignor assignor) {
        var random = new Random(2);
        for (var run = 0; run < 200; run++) {
            var topics = IntStream.range(0, 6)
                    .mapToObj(i -> new Topic("t" + i, new Uuid(2, i), random.nextInt(1, 12)))
                    .toList();
            var wishes = Stream.generate(() ->
                            topics.stream().filter(_ -> random.nextBoolean()).toList())
                    .limit(random.nextInt(1, 8))
                    .toList();

            var targets = assignor.assign(subscriptionGroups(wishes, Map.of()));

            assertThat(targets.values().stream().flatMap(Set::stream))
                    .doesNotHaveDuplicates()
                    .hasSize(wishes.stream()
                            .flatMap(List::stream)
                            .distinct()
                            .mapToInt(Topic::partitionCount)
                            .sum());
            targets.forEach((member, target) -> target.forEach(partition -> {
                assertThat(wishes.get(Integer.parseInt(member)))
                        .anyMatch(topic -> topic.id().equals(partition.topicId()));
                if (assignor == Assignor.UNIFORM) {
                    assertThat(fewest(wishes, targets, partition)).isGreaterThanOrEqualTo(target.size() - 1);
                }
            }));
            assertThat(assignor.assign(subscriptionGroups(wishes, targets))).isEqualTo(targets);
        }
    }

    /// Returns the size of the smallest target assignment among the members subscribed to the partition's topic.
    private static int fewest(
            List<List<Topic>> wishes, Map<String, SortedSet<Partition>> targets, Partition partition) {
        return IntStream.range(0, wishes.size())
                .filter(i -> wishes.get(i).stream().anyMatch(topic -> topic.id().equals(partition.topicId())))
                .map(i -> targets.get(Integer.toString(i)).size())
                .min()
                .orElseThrow();
    }

    private static List<SubscriptionGroup> subscriptionGroups(
            List<List<Topic>> wishes, Map<String, SortedSet<Partition>> before) {
        return IntStream.range(0, wishes.size())
                .mapToObj(i -> subscriptionGroup(wishes.get(i), List.of(Integer.toString(i)), before))
                .toList();
    }

    private static SubscriptionGroup subscriptionGroup(
            List<Topic> topics, List<String> members, Map<String, SortedSet<Partition>> before) {
        return new SubscriptionGroup(
                topics,
                members.stream()
                        .map(id -> new SubscriptionGroup.Candidate(id, null, before.getOrDefault(id, new TreeSet<>())))
                        .toList());
    }

    private static long moves(Map<String, SortedSet<Partition>> before, Map<String, SortedSet<Partition>> after) {
        return after.entrySet().stream()
                .flatMap(target -> target.getValue().stream()
                        .filter(one -> !before.getOrDefault(target.getKey(), new TreeSet<>())
                                .contains(one)))
                .count();
    }
}
