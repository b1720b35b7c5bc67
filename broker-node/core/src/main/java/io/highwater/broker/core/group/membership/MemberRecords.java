package io.highwater.broker.core.group.membership;

import io.highwater.broker.core.group.state.Entry;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/// The five records of a membership. Each kind of group has its own keys and values for them. A null argument asks for
/// the tombstone.
public interface MemberRecords<D, U extends Comparable<U>> {
    Entry groupEpoch(int epoch, long metadataHash);

    Entry targetEpoch(int epoch, long assignedAtMs);

    Entry details(String memberId, @Nullable D details);

    Entry target(String memberId, @Nullable SortedSet<U> target);

    Entry progress(String memberId, @Nullable Progress<U> progress);
}
