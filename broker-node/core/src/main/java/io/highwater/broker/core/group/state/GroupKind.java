package io.highwater.broker.core.group.state;

import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.ListGroupsResponse;
import io.highwater.broker.protocol.message.OffsetCommitRequest;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The protocol-specific part of a [Group], which manages its members. The interface has the queries that offset
/// handling and admin requests need for every group type. A group keeps its offsets when its type changes.
public interface GroupKind {
    /// Returns the group's entry for ListGroups: its id, type, state and protocol type.
    ListGroupsResponse.ListedGroup listed();

    /// Estimates the heap usage in bytes.
    long bytes();

    // ---- offsets

    /// Returns `NONE` if the sender may commit these offsets, and otherwise the error.
    ErrorCode admitCommit(OffsetCommitRequest request, boolean isTransactional, short version, long nowMs);

    /// Returns `NONE` if the sender may fetch offsets, and otherwise the error.
    ///
    /// @param memberId null, with a negative epoch, for a client that does not claim to be a member
    ErrorCode admitFetch(@Nullable String memberId, int memberEpoch);

    /// Returns `NONE` if offsets of unsubscribed topics may be deleted now, and otherwise the error.
    ErrorCode admitOffsetDelete();

    /// Returns false only if it is certain that no member subscribes to the topic.
    boolean isSubscribedTo(String topic);

    /// Whether the group has active members, so that the offsets of its subscribed topics do not expire.
    boolean isAtWork();

    /// Returns when retention starts for an offset whose topic no member reads, or empty while it cannot expire.
    OptionalLong retentionBaseMs(long commitTimestampMs);

    // ---- deletion

    /// Whether the group has no members.
    boolean isEmpty();

    /// Whether the group has neither members nor pending members.
    boolean isAbandoned();

    /// Whether the group has no record in the log, and can be dropped without losing anything.
    boolean isBlank();

    /// Returns `NONE` if the group may be deleted now, and otherwise the error.
    default ErrorCode admitDelete() {
        if (isDead()) {
            return ErrorCode.COORDINATOR_NOT_AVAILABLE;
        }
        return isEmpty() ? ErrorCode.NONE : ErrorCode.NON_EMPTY_GROUP;
    }

    /// Deletes the group's state outside this log. A failure is never reported before this method returns.
    default void dissolve(Consumer<ErrorCode> then) {
        then.accept(ErrorCode.NONE);
    }

    /// Returns the tombstones of all the group's records, in an order that Apache Kafka can replay.
    List<CoordinatorRecord> tombstones();

    /// Marks the empty group as being deleted. Clients get a retriable error meanwhile.
    void doom();

    /// Makes the group usable again after a failed deletion.
    void revive();

    /// Returns true between [#doom] and [#revive].
    boolean isDead();
}
