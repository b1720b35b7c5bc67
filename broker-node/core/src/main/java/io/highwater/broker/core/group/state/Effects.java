package io.highwater.broker.core.group.state;

import io.highwater.broker.protocol.ProducerIdAndEpoch;
import io.highwater.broker.protocol.wire.Message;
import java.util.List;

/// The actions that group logic can request from the coordinator's host. They are executed in call order.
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
