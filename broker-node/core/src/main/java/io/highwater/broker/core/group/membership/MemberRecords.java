package io.highwater.broker.core.group.membership;

import io.highwater.broker.core.group.state.CoordinatorRecord;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/// Builds the five record types of a membership. Each group type has its own keys and values for them. A null argument
/// produces the tombstone.
public interface MemberRecords<D, U extends Comparable<U>> {
    CoordinatorRecord groupEpoch(int epoch, long metadataHash);

    CoordinatorRecord targetEpoch(int epoch, long assignedAtMs);

    CoordinatorRecord details(String memberId, @Nullable D details);

    CoordinatorRecord target(String memberId, @Nullable SortedSet<U> target);

    CoordinatorRecord progress(String memberId, @Nullable CurrentAssignment<U> progress);
}
