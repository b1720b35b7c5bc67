package io.highwater.broker.core.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.broker.core.group.assignor.Assignor;
import io.highwater.broker.core.group.consumer.ConsumerSettings;
import io.highwater.broker.protocol.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MigrationTest {
    private final GroupHost host = new GroupHost();
    private final ClassicConsumer old = new ClassicConsumer(host);
    private final NewConsumer modern = new NewConsumer(host, "modern");

    @BeforeEach
    void createTopic() {
        host.topics.put("events", 4);
    }

    @Test
    void aGroupChangesItsProtocolBothWaysAndKeepsItsOffsets() {
        steps(old);
        host.commitNow(GroupHost.commitRequest(old.id, old.generation, "events", 0, 42), 8);

        modern.beat();
        assertThat(type()).isEqualTo("consumer");
        assertThat(modern.owned).isEmpty();
        steps(old);
        modern.beat();
        assertThat(old.owned).hasSize(2);
        assertThat(modern.owned).hasSize(2).doesNotContainAnyElementsOf(old.owned);
        assertThat(host.coordinator.describeGroup(GroupHost.GROUP, (short) 6).errorMessage())
                .isEqualTo("Group orders is not a classic group.");

        modern.leave(-1);
        assertThat(type()).isEqualTo("classic");
        assertThat(host.heartbeat(old.id, old.generation)).isEqualTo(ErrorCode.REBALANCE_IN_PROGRESS);
        steps(old);
        assertThat(old.owned).hasSize(4);
        host.restart();
        assertThat(host.committed("events", 0)).isEqualTo(42);
    }

    @Test
    void anEmptyGroupTakesTheProtocolOfItsNextMemberWhateverThePolicy() {
        policy(ConsumerSettings.MigrationPolicy.DISABLED);
        steps(old);
        host.leave(old.id);
        old.startAnew();

        modern.beat();
        assertThat(modern.owned).hasSize(4);
        assertThat(host.joinError(host.join(ClassicConsumer.joinRequest("", List.of()), 9)))
                .isEqualTo(ErrorCode.INCONSISTENT_GROUP_PROTOCOL);

        modern.leave(-1);
        steps(old);
        assertThat(old.owned).hasSize(4);
        assertThat(type()).isEqualTo("classic");
    }

    @Test
    void aGroupThatMayNotBeUpgradedStaysAsItIs() {
        policy(ConsumerSettings.MigrationPolicy.DOWNGRADE);
        steps(old);

        var response = modern.beat();

        assertThat(response.errorCode()).isEqualTo(ErrorCode.GROUP_ID_NOT_FOUND.code());
        assertThat(response.errorMessage()).contains("online upgrade is disabled");
        assertThat(host.heartbeat(old.id, old.generation)).isEqualTo(ErrorCode.NONE);
    }

    @Test
    void aGroupThatMayNotBeDowngradedGoesOnAssigningToClassicMembers() {
        policy(ConsumerSettings.MigrationPolicy.UPGRADE);
        steps(old);
        modern.beat();
        steps(old);

        modern.leave(-1);
        steps(old);

        assertThat(type()).isEqualTo("consumer");
        assertThat(old.owned).hasSize(4);
    }

    @Test
    void theGroupOfConnectsWorkersIsNotUpgraded() {
        host.join(GroupHost.joinRequest("").protocolType("connect"), 3);

        assertThat(modern.beat().errorMessage()).contains("does not use the consumer embedded protocol");
    }

    @Test
    void membersWhoseBytesAreNoAssignmentAreNotUpgraded() {
        host.stableGroup(1);

        assertThat(modern.beat().errorMessage()).contains("malformed");
        assertThat(type()).isEqualTo("classic");
    }

    @Test
    void aGroupInItsFirstRebalanceIsUpgraded() {
        var delayed = new GroupHost(GroupSettings.DEFAULTS);
        delayed.topics.put("events", 4);
        var waiting = new ClassicConsumer(delayed);
        steps(waiting);

        new NewConsumer(delayed, "modern").beat();
        steps(waiting);

        assertThat(waiting.owned).hasSize(2);
    }

    @Test
    void aPartitionThatACooperativeMemberIsStillGivingUpIsNotFree() {
        steps(old);
        host.join(ClassicConsumer.joinRequest(old.id, List.of(0, 1, 2, 3)), 9);
        host.sync(old.id, 2, Map.of(old.id, ClassicConsumer.assignment(List.of(0, 1))));

        modern.beat();
        assertThat(modern.owned).isEmpty();

        host.join(ClassicConsumer.joinRequest(old.id, List.of(0, 1)), 9);
        modern.beat();
        assertThat(modern.partitions()).containsExactly("events-2", "events-3");
    }

    @Test
    void aStaticMemberRestartsWithTheOtherProtocolAndBack() {
        old.instanceId = "one";
        modern.instanceId = "one";
        steps(old);

        modern.beat();
        assertThat(modern.owned).hasSize(4);

        modern.leave(-2);
        old.startAnew();
        steps(old);
        assertThat(old.owned).hasSize(4);
        assertThat(type()).isEqualTo("classic");
    }

    @Test
    void aMemberThatIsBehindKeepsItsGenerationWhenTheLastStaticMemberGoesBack() {
        modern.instanceId = "one";
        modern.topics = List.of();
        modern.regex = "ev.*";
        steps(old);
        modern.beat();
        modern.resolve();
        steps(old);
        modern.beat();
        modern.leave(-2);
        var successor = new ClassicConsumer(host);
        successor.instanceId = "one";

        steps(successor);

        assertThat(host.heartbeat(old.id, old.generation)).isEqualTo(ErrorCode.REBALANCE_IN_PROGRESS);
        assertThat(host.commitNow(GroupHost.commitRequest(old.id, old.generation, "events", 0, 42), 8))
                .isEqualTo(ErrorCode.NONE);
        List.of(old, successor, old, successor).forEach(MigrationTest::steps);
        assertThat(type()).isEqualTo("classic");
        assertThat(old.owned).hasSize(2).doesNotContainAnyElementsOf(successor.owned);
    }

    @Test
    void aStaticMemberKeepsItsPartitionsWhileItsNewPatternIsSearched() {
        old.instanceId = "one";
        modern.instanceId = "one";
        modern.topics = List.of();
        modern.regex = "ev.*";
        steps(old);

        modern.beat();
        host.pass(5_000);
        modern.beat();

        assertThat(modern.owned).hasSize(4);
    }

    @Test
    void aClassicMemberThatDoesNotJoinAgainIsRemovedWhateverItsHeartbeats() {
        steps(old);
        for (var ms = 0; ms < 60_000; ms += 5_000) {
            modern.beat();
            assertThat(host.heartbeat(old.id, old.generation)).isEqualTo(ErrorCode.REBALANCE_IN_PROGRESS);
            host.pass(5_000);
        }

        modern.beat();

        assertThat(modern.owned).hasSize(4);
    }

    @Test
    void aConversionIsOneBatch() {
        steps(old);
        host.appendsComplete = false;

        modern.send(modern.request());
        host.completeAppend();

        assertThat(host.pendingAppends).isEmpty();
        assertThat(KafkaCoordinator.load(host.log)).contains(old.id, "modern");
    }

    /// Runs enough steps for a complete rebalance.
    private static void steps(ClassicConsumer consumer) {
        IntStream.range(0, 8).forEach(_ -> consumer.step());
    }

    private void policy(ConsumerSettings.MigrationPolicy policy) {
        host.consumerSettings = new ConsumerSettings(45_000, 5_000, 0, 10, 600_000, List.of(Assignor.UNIFORM), policy);
    }

    private String type() {
        return host.coordinator.listGroups(List.of(), List.of()).getFirst().groupType();
    }
}
