package io.highwater.broker.core.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.broker.core.replication.FollowerStep.Append;
import io.highwater.broker.core.replication.FollowerStep.Ignore;
import io.highwater.broker.core.replication.FollowerStep.StartOver;
import io.highwater.broker.core.replication.FollowerStep.Truncate;
import io.highwater.broker.core.replication.FollowerStep.Wait;
import io.highwater.broker.protocol.ErrorCode;
import org.junit.jupiter.api.Test;

class PartitionFollowerTest {
    private final PartitionFollower follower = new PartitionFollower(7, 0);
    private final ListLog log = new ListLog(1, 1, 1, 3, 3);

    @Test
    void asksFromTheEndOfItsLogAndNamesTheEpochBeforeIt() {
        assertThat(follower.next(log)).isEqualTo(new FollowerFetch(7, 5, 3));
        assertThat(follower.next(new ListLog())).isEqualTo(new FollowerFetch(7, 0, -1));
    }

    @Test
    void highWatermarkFollowsTheLeaderAsFarAsTheLogReaches() {
        assertThat(follower.on(follower.next(log), new LeaderAnswer.Records(9, 0), log))
                .isEqualTo(new Append());

        assertThat(follower.appended(9, 5)).isTrue();
        assertThat(follower.highWatermark()).isEqualTo(5);
        assertThat(follower.appended(4, 5)).isFalse();
        assertThat(follower.highWatermark()).isEqualTo(5);
    }

    /// KAFKA-18991: a response from another epoch made a follower truncate acknowledged records.
    @Test
    void answersOfAnotherEpochAreNotBelieved() {
        var asked = new PartitionFollower(6, 0).next(log);

        assertThat(follower.on(asked, new LeaderAnswer.Diverging(1, 2), log)).isEqualTo(new Ignore());
        assertThat(follower.on(asked, new LeaderAnswer.Records(5, 0), log)).isEqualTo(new Ignore());
    }

    @Test
    void anAnswerThatComesTwiceIsAppendedOnce() {
        var asked = follower.next(log);
        log.append(3);

        assertThat(follower.on(asked, new LeaderAnswer.Records(5, 0), log)).isEqualTo(new Ignore());
    }

    /// KAFKA-14704: a response with a diverging epoch must not update the high watermark.
    @Test
    void truncatesToWhereTheLeaderLeftTheEpoch() {
        assertThat(follower.on(follower.next(log), new LeaderAnswer.Diverging(3, 4), log))
                .isEqualTo(new Truncate(4, 0, 0));
        assertThat(follower.highWatermark()).isZero();
    }

    @Test
    void withoutTheLeadersEpochItGoesBackToTheOneBefore() {
        assertThat(follower.on(follower.next(log), new LeaderAnswer.Diverging(2, 4), log))
                .isEqualTo(new Truncate(3, 0, 0));
    }

    @Test
    void whatAnUncleanElectionGaveUpIsNamed() {
        follower.appended(5, 5);

        assertThat(follower.on(follower.next(log), new LeaderAnswer.Diverging(1, 2), log))
                .isEqualTo(new Truncate(2, 2, 5));
        assertThat(follower.highWatermark()).isEqualTo(2);
    }

    @Test
    void startsOverWhereTheLeaderStartsWhenItIsBehindThat() {
        assertThat(follower.on(follower.next(log), new LeaderAnswer.Refused(ErrorCode.OFFSET_OUT_OF_RANGE, 100), log))
                .isEqualTo(new StartOver(100));
        assertThat(follower.highWatermark()).isEqualTo(100);
    }

    @Test
    void otherRefusalsPass() {
        assertThat(follower.on(follower.next(log), new LeaderAnswer.Refused(ErrorCode.UNKNOWN_LEADER_EPOCH, -1), log))
                .isEqualTo(new Wait(ErrorCode.UNKNOWN_LEADER_EPOCH));
        assertThat(follower.on(follower.next(log), new LeaderAnswer.Refused(ErrorCode.OFFSET_OUT_OF_RANGE, 0), log))
                .isEqualTo(new Wait(ErrorCode.OFFSET_OUT_OF_RANGE));
    }
}
