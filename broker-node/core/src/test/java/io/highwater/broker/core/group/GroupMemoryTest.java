package io.highwater.broker.core.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.broker.core.limit.Budget;
import io.highwater.broker.core.limit.Usage;
import io.highwater.broker.protocol.ErrorCode;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class GroupMemoryTest {
    private final Budget memory = new Budget(50_000, Usage.UNWATCHED);
    private final GroupHost host = new GroupHost();

    @BeforeEach
    void boundTheCoordinator() {
        host.coordinator =
                new GroupCoordinator(GroupSettings.DEFAULTS.withInitialRebalanceDelayMs(0), memory, new Random(1));
    }

    @Test
    void aUserWhoseShareIsFullGetsNoNewGroupsAndOthersGoOn() {
        assertThat(commit("shop", "orders", 1)).isEqualTo(ErrorCode.NONE);
        var groups = 0;
        while (commit("greedy", "group-" + groups, 1) == ErrorCode.NONE) {
            groups++;
        }

        assertThat(groups).isBetween(20, 50);
        assertThat(commit("greedy", "one-more-group", 1)).isEqualTo(ErrorCode.INVALID_COMMIT_OFFSET_SIZE);
        assertThat(commit("greedy", "group-0", 2)).isEqualTo(ErrorCode.NONE);
        assertThat(commit("shop", "payments", 1)).isEqualTo(ErrorCode.NONE);
    }

    @Test
    void aLoadedCoordinatorCountsForTheSameUsers() {
        commit("shop", "orders", 1);
        var held = memory.heldBy("shop");
        host.run(host.coordinator.onResigned(host.nowMs));
        assertThat(memory.heldBy("shop")).isZero();

        host.log.forEach(host.coordinator::replay);

        assertThat(memory.heldBy("shop")).isPositive().isEqualTo(held);
    }

    @Test
    void aMemberThatDoesNotFitIsRefusedAndAGroupThatIsGoneHoldsNothing() {
        var large = GroupHost.joinRequest("");
        large.protocols().getFirst().metadata(new byte[45_000]);
        assertThat(host.joinError(host.join(large, 3))).isEqualTo(ErrorCode.GROUP_MAX_SIZE_REACHED);
        assertThat(memory.heldBy(Budget.ANONYMOUS)).isZero();

        host.stableGroup(3).forEach(host::leave);
        host.deleteGroup(GroupHost.GROUP);

        assertThat(memory.heldBy(Budget.ANONYMOUS)).isZero();
    }

    private ErrorCode commit(String user, String group, long offset) {
        var token = host.context(9).token();
        host.run(host.coordinator.onOffsetCommit(
                GroupHost.commitRequest("", -1, "events", 0, offset).groupId(group),
                new RequestContext(token, (short) 9, "client", "/127.0.0.1", user),
                host.nowMs));
        return host.commitError(token);
    }
}
