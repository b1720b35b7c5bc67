package io.highwater.broker.core.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.broker.core.limit.Budget;
import io.highwater.broker.core.limit.Usage;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.OffsetCommitRequest;
import io.highwater.broker.protocol.message.OffsetCommitResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests how many groups fit into a node with a 128 MB heap, and the behavior at the memory limit.
@Tag("full")
class GroupCapacityTest {
    private final GroupHost host = new GroupHost();

    @BeforeEach
    void boundTheCoordinator() {
        limit(129_000_000 / 3);
    }

    @Test
    void aWeekOfGroupsWithRandomNamesFitsAndAtTheLimitAnOlderGroupStillRestarts() {
        host.topics.put("events", 50);
        var runs = 0;
        while (runJob("report-" + new UUID(0, runs))) {
            runs++;
            host.log.clear();
        }

        assertThat(runs).isGreaterThan(4_000);
        assertThat(runJob("report-" + new UUID(0, 0))).isTrue();
    }

    @Test
    void membersShareTheNamesOfTheirTopics() {
        var names = IntStream.range(0, 1_000)
                .mapToObj("company.department.events-%s"::formatted)
                .toList();
        var held = new ArrayList<Long>();
        for (var id : List.of("first", "second")) {
            var member = new NewConsumer(host, id);
            member.topics = names;
            assertThat(member.beat().errorCode()).isZero();
            held.add(host.memory.heldBy(Budget.ANONYMOUS));
        }

        assertThat(held.getLast() - held.getFirst()).isLessThan(6_000);
    }

    @ParameterizedTest
    @CsvSource({"1, 4000", "3000, 1"})
    void aMemberWhosePatternFindsTooMuchIsToldSo(int topics, int partitions) {
        limit(10_000);
        IntStream.range(0, topics).forEach(topic -> host.topics.put("events-" + topic, partitions));
        var member = new NewConsumer(host, "member");
        member.topics = List.of();
        member.regex = "ev.*";
        member.beat();
        member.resolve();

        var response = member.beat();

        assertThat(response.errorCode()).isEqualTo(ErrorCode.GROUP_MAX_SIZE_REACHED.code());
        assertThat(response.errorMessage()).contains("highwater.group.state.max.bytes");
    }

    @Test
    void aGroupInAFullTableKeepsItsMembersAndPartitionsAndCommitsThem() {
        host.topics.put("events", 1);
        var first = new NewConsumer(host, "first");
        var standby = new NewConsumer(host, "standby");
        first.beat();
        standby.beat();
        fill();
        host.topics.put("events", 100);

        assertThat(standby.beat().errorCode()).isZero();
        first.leave(-1);
        standby.beat();

        assertThat(standby.partitions()).containsExactly("events-0");
        assertThat(host.commitNow(commit("standby", standby.epoch, 1), 9)).isEqualTo(ErrorCode.NONE);
    }

    @Test
    void anOffsetWithoutRoomDoesNotHoldUpTheOthersOfItsCommit() {
        host.commitSimple("events", 0, 1);
        fill();

        var response = (OffsetCommitResponse) host.reply(host.commit(commit("", -1, 2), 9));

        assertThat(response.topics().getFirst().partitions())
                .extracting(result -> ErrorCode.of(result.errorCode()))
                .containsExactly(ErrorCode.NONE, ErrorCode.INVALID_COMMIT_OFFSET_SIZE);
        assertThat(host.committed("events", 0)).isEqualTo(42);
    }

    @Test
    void aClassicLeaderWhoseAssignmentDoesNotFitIsToldSo() {
        var leader = host.enter().memberId();
        fill();

        assertThat(host.syncError(host.sync(leader, 1, Map.of(leader, new byte[100]))))
                .isEqualTo(ErrorCode.GROUP_MAX_SIZE_REACHED);
    }

    private void fill() {
        host.memory.add("others", Integer.MAX_VALUE);
    }

    private static OffsetCommitRequest commit(String memberId, int epoch, int partitions) {
        var commit = GroupHost.commitRequest(memberId, epoch, "events", 0, 42);
        commit.topics()
                .getFirst()
                .partitions(IntStream.range(0, partitions)
                        .mapToObj(index -> new OffsetCommitRequest.OffsetCommitRequestPartition()
                                .partitionIndex(index)
                                .committedOffset(42))
                        .toList());
        return commit;
    }

    private void limit(long bytes) {
        host.memory = new Budget(bytes, Usage.UNWATCHED);
        host.restart();
    }

    /// Joins, commits offsets for all partitions and leaves. Returns false if the join is rejected.
    private boolean runJob(String group) {
        var job = new NewConsumer(host, "job");
        var joined = job.ask(job.request().groupId(group));
        if (joined.errorCode() == ErrorCode.GROUP_MAX_SIZE_REACHED.code()) {
            return false;
        }
        var commit = commit("job", joined.memberEpoch(), 50).groupId(group);
        assertThat(host.commitNow(commit, 9)).isEqualTo(ErrorCode.NONE);
        job.send(job.request().groupId(group).memberEpoch(-1));
        return true;
    }
}
