package io.highwater.broker.core.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.broker.core.group.assignor.Assignor;
import io.highwater.broker.core.group.consumer.ConsumerSettings;
import io.highwater.broker.core.limit.Budget;
import io.highwater.broker.core.limit.Usage;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.ProducerIdAndEpoch;
import io.highwater.broker.protocol.coordinator.ConsumerGroupRegularExpressionKey;
import io.highwater.broker.protocol.message.ConsumerGroupDescribeResponse;
import io.highwater.broker.protocol.message.ConsumerGroupHeartbeatRequest;
import io.highwater.broker.protocol.message.ConsumerGroupHeartbeatResponse;
import io.highwater.broker.protocol.message.LeaveGroupRequest;
import io.highwater.broker.protocol.message.OffsetFetchRequest;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ConsumerGroupTest {
    private final GroupHost host = new GroupHost();
    private final NewConsumer first = new NewConsumer(host, "first");
    private final NewConsumer second = new NewConsumer(host, "second");

    @BeforeEach
    void createTopic() {
        host.topics.put("events", 4);
    }

    // ---- epochs and reconciliation

    @Test
    void theFirstMemberGetsEverythingWithItsFirstAnswer() {
        var response = first.beat();

        assertThat(response.memberEpoch()).isEqualTo(2);
        assertThat(response.heartbeatIntervalMs()).isEqualTo(5_000);
        assertThat(first.partitions()).containsExactly("events-0", "events-1", "events-2", "events-3");
        assertThat(described().groupState()).isEqualTo("Stable");
    }

    @Test
    void aHeartbeatWithoutNewsWritesNothingAndRepeatsNoAssignment() {
        first.beat();
        var written = host.log.size();

        assertThat(first.beat().assignment()).isNull();
        assertThat(host.log).hasSize(written);
    }

    @Test
    void aPartitionIsHandedOverOnlyWhenItsOwnerHasLetGo() {
        first.beat();
        second.beat();
        first.hear(first.ask(first.request()));
        second.beat();
        assertThat(first.epoch).isEqualTo(2);
        assertThat(second.owned).isEmpty();
        assertThat(described().groupState()).isEqualTo("Reconciling");

        first.follow();
        first.beat();
        second.beat();

        assertThat(first.epoch).isEqualTo(3);
        assertThat(first.partitions()).containsExactly("events-0", "events-1");
        assertThat(second.partitions()).containsExactly("events-2", "events-3");
    }

    @Test
    void anAssignmentWithoutANewEpochIsRepeatedUntilItIsConfirmed() {
        first.beat();
        first.beat();
        second.beat();

        // Each member loses a response, unknown to the coordinator.
        first.ask(first.request());
        first.beat();
        first.beat();
        second.ask(second.request());
        second.beat();

        assertThat(first.partitions()).containsExactly("events-0", "events-1");
        assertThat(second.partitions()).containsExactly("events-2", "events-3");
        assertThat(second.beat().assignment()).isNull();
    }

    @Test
    void aMemberThatWaitsAsksOftenAtFirstAndLessOftenLater() {
        first.beat();
        assertThat(second.beat().heartbeatIntervalMs()).isEqualTo(500);

        host.pass(20_000);

        assertThat(second.beat().heartbeatIntervalMs()).isEqualTo(1_000);
    }

    @Test
    void changesWithinTheAssignmentIntervalShareOneTarget() {
        host.consumerSettings = ConsumerSettings.DEFAULTS;
        first.beat();
        second.beat();
        new NewConsumer(host, "third").beat();
        assertThat(described().groupState()).isEqualTo("Assigning");

        host.pass(1_000);
        second.beat();

        assertThat(described().assignmentEpoch()).isEqualTo(4);
    }

    @Test
    void aTopicThatAMemberLeavesIsRevokedBeforeTheNextTarget() {
        host.consumerSettings = ConsumerSettings.DEFAULTS;
        first.beat();

        first.topics = List.of();
        first.beat();

        assertThat(first.owned).isEmpty();
    }

    @Test
    void aSilentMemberIsRemovedAfterItsSession() {
        both();
        host.pass(44_000);
        second.beat();

        host.pass(1_000);
        second.beat();

        assertThat(second.owned).hasSize(4);
        assertThat(first.error(first.request())).isEqualTo(ErrorCode.UNKNOWN_MEMBER_ID);
    }

    @Test
    void aMemberThatDoesNotLetGoIsRemovedWhateverItsHeartbeats() {
        first.beat();
        for (var ms = 0; ms < NewConsumer.REBALANCE_TIMEOUT_MS; ms += 5_000) {
            second.beat();
            assertThat(first.error(first.request())).isEqualTo(ErrorCode.NONE);
            host.pass(5_000);
        }

        second.beat();

        assertThat(second.owned).hasSize(4);
    }

    @Test
    void onlyThePreviousEpochOfAMemberThatOwnsNothingElsePasses() {
        first.beat();
        second.beat();
        first.beat();
        first.ask(first.request());
        first.missAnswer();

        assertThat(first.error(first.request().memberEpoch(4))).isEqualTo(ErrorCode.FENCED_MEMBER_EPOCH);
        assertThat(first.error(first.request().memberEpoch(2)))
                .as("without its partitions")
                .isEqualTo(ErrorCode.FENCED_MEMBER_EPOCH);
        first.missAnswer();
        assertThat(first.error(first.request().memberEpoch(1))).isEqualTo(ErrorCode.FENCED_MEMBER_EPOCH);
        first.missAnswer();
        assertThat(first.beat().memberEpoch()).isEqualTo(3);
    }

    @Test
    void newPartitionsAreAssignedAndDeletedOnesRevoked() {
        first.beat();

        host.topics.put("events", 6);
        first.beat();
        assertThat(first.owned).hasSize(6);

        host.topics.delete("events");
        assertThat(described().members().getFirst().assignment().topicPartitions())
                .isEmpty();
        first.beat();
        assertThat(first.owned).isEmpty();
    }

    @Test
    void versionZeroGetsItsMemberIdFromTheCoordinator() {
        var context = host.context(0);

        host.run(host.coordinator.onConsumerGroupHeartbeat(first.request().memberId(""), context, host.nowMs));

        assertThat(((ConsumerGroupHeartbeatResponse) host.reply(context.token())).memberId())
                .hasSize(22);
    }

    // ---- bad requests

    @Test
    void aRefusedHeartbeatLeavesNothingBehind() {
        Map<UnaryOperator<ConsumerGroupHeartbeatRequest>, ErrorCode> flaws = Map.of(
                request -> request.memberId(""), ErrorCode.INVALID_REQUEST,
                request -> request.groupId(" "), ErrorCode.INVALID_REQUEST,
                request -> request.instanceId(""), ErrorCode.INVALID_REQUEST,
                request -> request.rebalanceTimeoutMs(-1), ErrorCode.INVALID_REQUEST,
                request -> request.topicPartitions(null), ErrorCode.INVALID_REQUEST,
                request -> request.subscribedTopicNames(null).subscribedTopicRegex(null), ErrorCode.INVALID_REQUEST,
                request -> request.memberEpoch(-2), ErrorCode.INVALID_REQUEST,
                request -> request.memberEpoch(-3), ErrorCode.INVALID_REQUEST,
                request -> request.memberEpoch(5), ErrorCode.GROUP_ID_NOT_FOUND,
                request -> request.serverAssignor("sticky"), ErrorCode.UNSUPPORTED_ASSIGNOR);

        flaws.forEach((flaw, error) -> assertThat(first.error(flaw.apply(new NewConsumer(host, "m").request())))
                .isEqualTo(error));

        assertThat(host.log).isEmpty();
        assertThat(host.coordinator.listGroups(List.of(), List.of())).isEmpty();
    }

    @Test
    void aFullGroupTakesNoNewMember() {
        host.consumerSettings = new ConsumerSettings(
                45_000, 5_000, 0, 1, 600_000, List.of(Assignor.RANGE), ConsumerSettings.MigrationPolicy.DISABLED);
        first.beat();

        assertThat(second.error(second.request())).isEqualTo(ErrorCode.GROUP_MAX_SIZE_REACHED);
        assertThat(first.beat().errorCode()).isZero();
    }

    // ---- static members

    @Test
    void aStaticMemberReturnsToItsPartitionsWithoutANewEpoch() {
        first.instanceId = "one";
        both();
        var partitions = first.partitions();
        var successor = new NewConsumer(host, "successor");
        successor.instanceId = "one";
        assertThat(successor.beat().errorCode()).isEqualTo(ErrorCode.UNRELEASED_INSTANCE_ID.code());

        first.leave(-2);
        second.beat();
        successor.beat();

        assertThat(successor.partitions()).isEqualTo(partitions);
        assertThat(described().groupEpoch()).isEqualTo(3);
        assertThat(first.error(first.request().memberEpoch(3))).isEqualTo(ErrorCode.FENCED_INSTANCE_ID);
    }

    @Test
    void aStaticMemberThatMissedTheAnswerToItsJoinMayJoinAgain() {
        first.instanceId = "one";
        first.ask(first.request());
        first.missAnswer();

        first.beat();

        assertThat(first.owned).hasSize(4);
    }

    @Test
    void anAdministratorRemovesAStaticMemberByItsInstanceId() {
        first.instanceId = "one";
        first.beat();

        var removal = new LeaveGroupRequest()
                .groupId(GroupHost.GROUP)
                .members(List.of(new LeaveGroupRequest.MemberIdentity().groupInstanceId("one")));

        assertThat(host.leaveError(host.leave(removal, 5))).isEqualTo(ErrorCode.NONE);
        assertThat(described().groupState()).isEqualTo("Empty");
    }

    // ---- regular expressions

    @Test
    void aRegularExpressionFollowsTheTopicsAndGoesWithItsLastMember() {
        first.topics = List.of();
        first.regex = "ev.*";
        assertThat(first.beat().heartbeatIntervalMs()).isEqualTo(500);
        first.resolve();
        first.beat();
        assertThat(first.owned).hasSize(4);
        assertThat(host.coordinator.regexToResolve(GroupHost.GROUP, "first", host.nowMs))
                .isEmpty();

        host.topics.put("evidence", 1);
        first.resolve();
        first.beat();
        assertThat(first.partitions()).contains("evidence-0");

        first.leave(-1);
        host.compact(false);
        assertThat(host.log).noneMatch(record -> record.key() instanceof ConsumerGroupRegularExpressionKey);
    }

    @Test
    void anotherRegularExpressionForTheSameTopicTakesNothingAway() {
        first.topics = List.of();
        first.regex = "ev.*";
        first.beat();
        first.resolve();
        first.beat();

        first.regex = "e.*";
        first.beat();

        assertThat(first.owned).hasSize(4);
    }

    // ---- offsets

    @Test
    void anOlderEpochCommitsOnlyWhatHasNotChangedHands() {
        both();

        assertThat(commit("first", 2, 0, 9)).isEqualTo(ErrorCode.NONE);
        assertThat(commit("first", 2, 3, 9)).isEqualTo(ErrorCode.STALE_MEMBER_EPOCH);
        assertThat(commit("second", 2, 3, 9)).isEqualTo(ErrorCode.STALE_MEMBER_EPOCH);
        assertThat(commit("first", 4, 0, 9)).isEqualTo(ErrorCode.STALE_MEMBER_EPOCH);
        assertThat(commit("first", 3, 0, 8)).isEqualTo(ErrorCode.UNSUPPORTED_VERSION);
        assertThat(commit("third", 3, 0, 9)).isEqualTo(ErrorCode.UNKNOWN_MEMBER_ID);
        assertThat(commit("", -1, 0, 9)).isEqualTo(ErrorCode.UNKNOWN_MEMBER_ID);
    }

    @Test
    void aTransactionOfAnOlderClientHearsOfAnIllegalGeneration() {
        both();
        var context = host.context(8);

        host.run(host.coordinator.onTxnOffsetCommit(
                GroupHost.commitRequest("first", 2, "events", 3, 1),
                new ProducerIdAndEpoch(1, (short) 0),
                context,
                host.nowMs));

        assertThat(host.commitError(context.token())).isEqualTo(ErrorCode.ILLEGAL_GENERATION);
    }

    @Test
    void aMemberReadsOffsetsWithItsEpochAndAToolWithout() {
        first.beat();
        commit("first", 2, 0, 9);
        var stale = new OffsetFetchRequest.OffsetFetchRequestGroup()
                .groupId(GroupHost.GROUP)
                .memberId("first")
                .memberEpoch(1);

        assertThat(host.coordinator.fetchOffsets(stale, false).errorCode())
                .isEqualTo(ErrorCode.STALE_MEMBER_EPOCH.code());
        assertThat(host.committed("events", 0)).isEqualTo(42);
    }

    @Test
    void offsetsOutliveTheLastMemberByTheRetentionAlsoAfterARestart() {
        var week = GroupSettings.DEFAULTS.offsetsRetentionMs();
        first.beat();
        commit("first", 2, 0, 9);
        host.nowMs += week;
        first.leave(-1);
        host.restart();

        host.pass(week - 600_000);
        assertThat(host.committed("events", 0)).isEqualTo(42);
        host.pass(600_000);

        host.compact(false);
        assertThat(host.log).isEmpty();
    }

    @Test
    void aCorrectedClockEndsNoSessionAndDatesWhatComesAfterIt() {
        first.beat();
        host.clockAheadMs = 2 * GroupSettings.DEFAULTS.offsetsRetentionMs();
        host.pass(5_000);
        assertThat(commit("first", 2, 0, 9)).isEqualTo(ErrorCode.NONE);
        first.leave(-1);

        host.nowMs += host.clockAheadMs;
        host.clockAheadMs = 0;
        host.restart();
        host.pass(GroupSettings.DEFAULTS.offsetsExpiryIntervalMs());

        assertThat(host.committed("events", 0)).isEqualTo(42);
    }

    @Test
    void onlyAnEmptyGroupIsDeletedAndOnlyOffsetsThatNoMemberReads() {
        first.beat();
        commit("first", 2, 0, 9);
        assertThat(host.deleteGroup(GroupHost.GROUP)).isEqualTo(ErrorCode.NON_EMPTY_GROUP);
        assertThat(host.deleteOffset("events", 0)
                        .topics()
                        .getFirst()
                        .partitions()
                        .getFirst()
                        .errorCode())
                .isEqualTo(ErrorCode.GROUP_SUBSCRIBED_TO_TOPIC.code());

        first.leave(-1);

        assertThat(host.deleteGroup(GroupHost.GROUP)).isEqualTo(ErrorCode.NONE);
        assertThat(KafkaCoordinator.load(host.log)).isEqualTo(KafkaCoordinator.summary(described()));
        assertThat(host.memory.heldBy(Budget.ANONYMOUS)).isZero();
    }

    // ---- the log

    @Test
    void aMemberWaitsForItsOwnRecordsOnly() {
        both();
        host.appendsComplete = false;
        var third = new NewConsumer(host, "third");
        third.topics = List.of();

        var join = third.send(third.request());

        assertThat(host.isAnswered(join)).isFalse();
        assertThat(first.beat().errorCode()).isZero();
    }

    @Test
    void whatCouldNotBeWrittenIsWrittenBeforeTheMemberHearsOfIt() {
        host.appendsComplete = false;
        var join = first.send(first.request());
        host.failAppend(ErrorCode.NOT_ENOUGH_REPLICAS);
        first.hear((ConsumerGroupHeartbeatResponse) host.reply(join));
        assertThat(first.epoch).isZero();
        assertThat(second.error(second.request())).isEqualTo(ErrorCode.COORDINATOR_NOT_AVAILABLE);

        host.appendsComplete = true;
        first.beat();
        host.restart();

        assertThat(first.beat().memberEpoch()).isEqualTo(2);
        assertThat(first.owned).hasSize(4);
    }

    // ---- memory

    @Test
    void groupsOfOneMemberEndAtTheUsersShareAndOthersGoOn() {
        host.memory = new Budget(200_000, Usage.UNWATCHED);
        host.restart();

        var admitted = IntStream.range(0, 1_000)
                .filter(group ->
                        first.error(new NewConsumer(host, "m").request().groupId("group-" + group)) == ErrorCode.NONE)
                .count();

        assertThat(admitted).isBetween(30L, 60L);
        var token = host.context(1).token();
        host.run(host.coordinator.onConsumerGroupHeartbeat(
                second.request(), new RequestContext(token, (short) 1, "client", "/127.0.0.1", "shop"), host.nowMs));
        assertThat(((ConsumerGroupHeartbeatResponse) host.reply(token)).errorCode())
                .isZero();
    }

    @Test
    void aGroupWithoutRoomForMorePartitionsGoesOnWithThoseThatItHas() {
        host.memory = new Budget(200_000, Usage.UNWATCHED);
        host.restart();
        first.beat();
        host.topics.put("events", 10_000);
        host.topics.put("large", 10_000);

        first.beat();

        assertThat(first.owned).hasSize(4);
        second.topics = List.of("large");
        assertThat(second.error(second.request())).isEqualTo(ErrorCode.GROUP_MAX_SIZE_REACHED);
    }

    /// Joins both members, which end up with two partitions each at epoch 3.
    private void both() {
        first.beat();
        second.beat();
        first.beat();
        first.beat();
        second.beat();
    }

    private ErrorCode commit(String memberId, int epoch, int partition, int version) {
        return host.commitNow(GroupHost.commitRequest(memberId, epoch, "events", partition, 42), version);
    }

    private ConsumerGroupDescribeResponse.DescribedGroup described() {
        return host.coordinator.describeConsumerGroup(GroupHost.GROUP);
    }
}
