package io.highwater.broker.core.group.state;

import io.highwater.broker.protocol.ProducerIdAndEpoch;
import io.highwater.broker.protocol.wire.Message;
import java.util.List;

/// The actions that group logic can request from the coordinator's host. They are executed in call order.
public interface Effects {
    void reply(long token, Message response);

    /// Appends the entries as one batch. Membership records go through the group's [GroupLog] instead.
    ///
    /// @param owner the user who owns the group
    /// @param producer the producer of a transactional batch, otherwise [ProducerIdAndEpoch#NONE]
    void append(List<CoordinatorRecord> entries, String owner, ProducerIdAndEpoch producer, Completion completion);

    /// Sets or moves a deadline. Postponing one costs the host nothing.
    void schedule(Deadline deadline, long atMs);

    void cancel(Deadline deadline);

    /// Returns the wall-clock time for records and retention; see [io.highwater.broker.core.WallClock].
    default long timestampMs(long nowMs) {
        return nowMs;
    }
}
