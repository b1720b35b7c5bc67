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
    /// The id, type, state and protocol type, as ListGroups shows them.
    ListGroupsResponse.ListedGroup listed();

    /// About what it takes on the heap, in bytes.
    long bytes();

    // ---- offsets

    /// Whether the sender of a commit may move these offsets.
    ErrorCode admitCommit(OffsetCommitRequest request, boolean isTransactional, short version, long nowMs);

    /// Whether the sender may read offsets.
    ///
    /// @param memberId null, with a negative epoch, from a client that does not claim to be a member
    ErrorCode admitFetch(@Nullable String memberId, int memberEpoch);

    /// Whether offsets of topics that no member reads may be deleted now.
    ErrorCode admitOffsetDelete();

    /// False only if it is known that no member reads the topic.
    boolean isSubscribedTo(String topic);

    /// Whether members are at work, so that the time of a commit does not decide when its offset expires.
    boolean isAtWork();

    /// Returns when retention starts for an offset whose topic no member reads, or empty while it cannot expire.
    OptionalLong retentionBaseMs(long commitTimestampMs);

    // ---- the end

    /// True without members.
    boolean isEmpty();

    /// True without members, and without clients that are about to become members.
    boolean isAbandoned();

    /// True when the log has no record of it and nothing would be lost by forgetting it.
    boolean isBlank();

    /// Whether it may be deleted now.
    default ErrorCode admitDelete() {
        if (isDead()) {
            return ErrorCode.COORDINATOR_NOT_AVAILABLE;
        }
        return isEmpty() ? ErrorCode.NONE : ErrorCode.NON_EMPTY_GROUP;
    }

    /// Deletes what it keeps outside of this log. A failure is never reported before this has returned.
    default void dissolve(Consumer<ErrorCode> then) {
        then.accept(ErrorCode.NONE);
    }

    /// The tombstones of all its records, in an order that Apache Kafka can replay.
    List<CoordinatorRecord> tombstones();

    /// The empty group is being deleted: clients are asked to come back later.
    void doom();

    /// The deletion has failed.
    void revive();

    /// True between [#doom] and [#revive].
    boolean isDead();
}
