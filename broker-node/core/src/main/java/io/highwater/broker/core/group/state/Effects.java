package io.highwater.broker.core.group.state;

import io.highwater.broker.protocol.ProducerIdAndEpoch;
import io.highwater.broker.protocol.wire.Message;
import java.util.List;

/// What the rules of groups can ask of the coordinator's host. It happens in the order of the calls.
public interface Effects {
    void reply(long token, Message response);

    /// Appends the entries as one batch. Records of members go through their [GroupLog] instead.
    ///
    /// @param owner    the user that the group belongs to
    /// @param producer whose transaction the batch is part of; [ProducerIdAndEpoch#NONE] for none
    void append(List<CoordinatorRecord> entries, String owner, ProducerIdAndEpoch producer, Completion completion);

    /// Sets or moves a deadline. Moving it further away costs the host nothing.
    void schedule(Deadline deadline, long atMs);

    void cancel(Deadline deadline);

    /// The time for records and retention; see [io.highwater.broker.core.WallClock].
    default long timestampMs(long nowMs) {
        return nowMs;
    }
}
