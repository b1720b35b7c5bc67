package io.highwater.broker.core.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.broker.core.limit.Budget;
import io.highwater.broker.core.limit.Usage;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.OffsetCommitRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What fits into the memory for groups of a node with a heap of 128 MB, and what happens at the limit.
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

    private void limit(long bytes) {
        host.memory = new Budget(bytes, Usage.UNWATCHED);
        host.restart();
    }

    /// Joins, commits all partitions and leaves; false if the join is refused.
    private boolean runJob(String group) {
        var job = new NewConsumer(host, "job");
        var joined = job.ask(job.request().groupId(group));
        if (joined.errorCode() == ErrorCode.GROUP_MAX_SIZE_REACHED.code()) {
            return false;
        }
        var commit = GroupHost.commitRequest("job", joined.memberEpoch(), "events", 0, 1)
                .groupId(group);
        commit.topics()
                .getFirst()
                .partitions(IntStream.range(0, 50)
                        .mapToObj(index -> new OffsetCommitRequest.OffsetCommitRequestPartition().partitionIndex(index))
                        .toList());
        assertThat(host.commitNow(commit, 9)).isEqualTo(ErrorCode.NONE);
        job.send(job.request().groupId(group).memberEpoch(-1));
        return true;
    }
}
