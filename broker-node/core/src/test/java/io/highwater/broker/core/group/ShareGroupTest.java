package io.highwater.broker.core.group;

import static io.highwater.broker.core.group.GroupHost.GROUP;
import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.broker.core.group.share.StateChange;
import io.highwater.broker.core.limit.Budget;
import io.highwater.broker.core.limit.Usage;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.DeleteGroupsRequest;
import io.highwater.broker.protocol.message.ShareGroupHeartbeatRequest;
import io.highwater.broker.protocol.message.ShareGroupHeartbeatResponse;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ShareGroupTest {
    private final GroupHost host = new GroupHost();
    private final Map<String, Integer> epochs = new TreeMap<>();
    private final Map<String, List<Integer>> assigned = new TreeMap<>();

    @BeforeEach
    void createTopic() {
        host.topics.put("jobs", 3);
    }

    @Test
    void partitionsAreAssignedOnlyWhenTheirStateIsThere() {
        beat("a");
        assertThat(answer(ErrorCode.COORDINATOR_NOT_AVAILABLE).startOffsets().values())
                .containsExactly(-1L, -1L, -1L);
        beat("a");
        assertThat(assigned.get("a")).isEmpty();

        answer(ErrorCode.NONE);
        beat("a");

        assertThat(assigned.get("a")).containsExactly(0, 1, 2);
    }

    @Test
    void aPartitionThatIsAddedStartsAtZero() {
        settle("a");
        host.topics.put("jobs", 4);
        beat("a");

        assertThat(answer(ErrorCode.NONE).startOffsets().values()).containsExactly(0L);
    }

    @Test
    void throughAnyComingAndGoingAllPartitionsAreReadAndAllMembersHaveEqualWork() {
        var random = new Random(7);
        var count = 3;
        for (var step = 0; step < 200; step++) {
            var member = "m" + random.nextInt(14);
            if (epochs.containsKey(member)) {
                leave(member);
            } else {
                beat(member);
            }
            if (step % 20 == 0) {
                host.topics.put("jobs", ++count);
                host.compact(random.nextBoolean());
                host.restart();
            }
            settle("a");

            var sizes = assigned.values().stream().mapToInt(List::size).summaryStatistics();
            assertThat(assigned.values().stream().flatMap(List::stream).distinct())
                    .hasSize(count);
            assertThat(sizes.getMin()).isPositive().isGreaterThanOrEqualTo(sizes.getMax() - 1);
        }
    }

    @Test
    void aStaleEpochIsFencedButOneLostAnswerIsNot() {
        settle("a");
        int epoch = epochs.get("a");

        assertThat(beat("a", epoch - 1)).isEqualTo(ErrorCode.NONE);
        assertThat(beat("a", epoch - 2)).isEqualTo(ErrorCode.FENCED_MEMBER_EPOCH);
        assertThat(beat("a", epoch + 1)).isEqualTo(ErrorCode.FENCED_MEMBER_EPOCH);
        assertThat(beat("b", epoch)).isEqualTo(ErrorCode.UNKNOWN_MEMBER_ID);
    }

    @Test
    void aSilentMemberGoesButItsGroupNeverExpires() {
        settle("a");
        host.pass(2 * GroupSettings.DEFAULTS.offsetsRetentionMs());

        assertThat(host.coordinator.describeShareGroup(GROUP).groupState()).isEqualTo("Empty");
        assertThat(host.coordinator.sharePartitions(GROUP)).hasSize(3);
    }

    @Test
    void theStatesOfADeletedTopicGoWithoutAMember() {
        settle("a");
        leave("a");
        host.topics.delete("jobs");
        host.pass(GroupSettings.DEFAULTS.offsetsExpiryIntervalMs());

        assertThat(answer(ErrorCode.NONE).deletions()).hasSize(3);
    }

    @Test
    void theIdOfAnotherKindOfGroupIsRefused() {
        host.stableGroup(1);

        assertThat(beat("a")).isEqualTo(ErrorCode.GROUP_ID_NOT_FOUND);
    }

    @Test
    void aGroupThatDoesNotFitLeavesNothingBehind() {
        host.memory = new Budget(1_000, Usage.UNWATCHED);
        host.restart();

        assertThat(beat("a")).isEqualTo(ErrorCode.GROUP_MAX_SIZE_REACHED);
        assertThat(host.log).isEmpty();
        assertThat(host.memory.heldBy(Budget.ANONYMOUS)).isZero();
    }

    @Test
    void aDeletionThatWasCutShortForgetsNoStateAndApacheKafkaReadsAllRecords() {
        settle("a");
        var theirs = KafkaCoordinator.replay(host.log)
                .shareGroupDescribe(List.of(GROUP), Long.MAX_VALUE)
                .getFirst();
        assertThat(theirs.members().getFirst().memberEpoch()).isEqualTo(epochs.get("a"));
        leave("a");
        var token = delete();
        assertThat(beat("a")).isEqualTo(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS);
        host.run(host.coordinator.onResigned(host.nowMs));
        assertThat(host.replies).containsKey(token);

        host.restart();
        delete();

        assertThat(answer(ErrorCode.NONE).deletions()).hasSize(3);
        host.restart();
        assertThat(host.coordinator.listGroups(List.of(), List.of())).isEmpty();
        assertThat(KafkaCoordinator.replay(host.log).listGroups(List.of(), List.of(), Long.MAX_VALUE))
                .isEmpty();
    }

    private long delete() {
        var context = host.context(2);
        host.run(host.coordinator.onDeleteGroups(
                new DeleteGroupsRequest().groupsNames(List.of(GROUP)), context, host.nowMs));
        return context.token();
    }

    private void settle(String member) {
        beat(member);
        for (var round = 0; round < 3; round++) {
            host.coordinator
                    .takeStateChanges()
                    .forEach(change -> host.run(host.coordinator.onStateChanged(change, ErrorCode.NONE, host.nowMs)));
            host.pass(1_000);
            List.copyOf(epochs.keySet()).forEach(one -> assertThat(beat(one)).isEqualTo(ErrorCode.NONE));
        }
    }

    private StateChange answer(ErrorCode error) {
        var change = host.coordinator.takeStateChanges().getFirst();
        host.run(host.coordinator.onStateChanged(change, error, host.nowMs));
        return change;
    }

    private void leave(String member) {
        assertThat(beat(member, -1)).isEqualTo(ErrorCode.NONE);
        epochs.remove(member);
        assigned.remove(member);
    }

    private ErrorCode beat(String member) {
        return beat(member, epochs.getOrDefault(member, 0));
    }

    private ErrorCode beat(String member, int epoch) {
        var context = host.context(1);
        var request = new ShareGroupHeartbeatRequest()
                .groupId(GROUP)
                .memberId(member)
                .memberEpoch(epoch)
                .subscribedTopicNames(epoch == 0 ? List.of("jobs") : null);
        host.run(host.coordinator.onShareGroupHeartbeat(request, context, host.nowMs));
        var response = (ShareGroupHeartbeatResponse) host.replies.get(context.token());
        epochs.put(member, response.memberEpoch());
        if (response.assignment() != null) {
            assigned.put(
                    member,
                    response.assignment().topicPartitions().stream()
                            .flatMap(topic -> topic.partitions().stream())
                            .toList());
        }
        return ErrorCode.of(response.errorCode());
    }
}
