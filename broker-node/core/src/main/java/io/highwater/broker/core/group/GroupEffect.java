package io.highwater.broker.core.group;

import io.highwater.broker.protocol.ProducerIdAndEpoch;
import io.highwater.broker.protocol.wire.Message;
import java.util.List;

/// An action that the group coordinator's host must execute, in the order returned.
public sealed interface GroupEffect {
    /// Append the records to the coordinator's partition as one batch. Call [GroupCoordinator#onAppended] once they
    /// are as durable and replicated as acks=all requires, or else [GroupCoordinator#onAppendFailed]. Results must
    /// be reported in the order of the appends.
    ///
    /// @param producer the producer whose transaction includes the batch; [ProducerIdAndEpoch#NONE] for none
    record Append(long appendId, List<GroupRecord> records, ProducerIdAndEpoch producer) implements GroupEffect {
        public Append {
            records = List.copyOf(records);
        }
    }

    /// Send the response to the request with this token.
    record Reply(long token, Message response) implements GroupEffect {}

    /// Call [GroupCoordinator#onTimer] at `atMs`, replacing any earlier schedule of the same timer. Firing early is
    /// harmless: the coordinator checks the deadline and schedules the timer again.
    record ScheduleTimer(GroupTimer timer, long atMs) implements GroupEffect {}

    /// Cancel the timer. Firing it anyway is harmless.
    record CancelTimer(GroupTimer timer) implements GroupEffect {}
}
