package io.highwater.broker.core.group.offset;

import io.highwater.broker.core.group.state.Group;
import io.highwater.broker.core.group.state.Offsets;
import io.highwater.broker.core.group.state.Topics;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.OffsetFetchRequest.OffsetFetchRequestGroup;
import io.highwater.broker.protocol.message.OffsetFetchRequest.OffsetFetchRequestTopics;
import io.highwater.broker.protocol.message.OffsetFetchResponse.OffsetFetchResponseGroup;
import io.highwater.broker.protocol.message.OffsetFetchResponse.OffsetFetchResponsePartitions;
import io.highwater.broker.protocol.message.OffsetFetchResponse.OffsetFetchResponseTopics;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Handles OffsetFetch. An unknown group or partition is reported as having no commit (offset -1), and so is a commit
/// for a deleted topic of the same name.
///
/// Offsets are served even while the group is being deleted: they are valid until its tombstones are written, and a
/// consumer without an offset would start from the beginning.
public final class OffsetReads {
    private static final long NO_OFFSET = -1;
    private static final Offsets NONE = Offsets.none();

    private final Offsets offsets;
    private final Topics topics;
    private final boolean requireStable;

    private OffsetReads(Offsets offsets, Topics topics, boolean requireStable) {
        this.offsets = offsets;
        this.topics = topics;
        this.requireStable = requireStable;
    }

    /// Fetches offsets without topic metadata.
    public static OffsetFetchResponseGroup fetch(
            Optional<Group> group, OffsetFetchRequestGroup request, boolean requireStable) {
        return fetch(group, request, requireStable, Topics.NONE);
    }

    public static OffsetFetchResponseGroup fetch(
            Optional<Group> group, OffsetFetchRequestGroup request, boolean requireStable, Topics topics) {
        var response = new OffsetFetchResponseGroup().groupId(request.groupId());
        var error = group.map(found -> found.kind().admitFetch(request.memberId(), request.memberEpoch()))
                .orElse(ErrorCode.NONE);
        if (error != ErrorCode.NONE) {
            return response.errorCode(error.code());
        }
        var reads = new OffsetReads(group.map(Group::offsets).orElse(NONE), topics, requireStable);
        var wanted = request.topics();
        response.topics()
                .addAll(
                        wanted == null
                                ? reads.all()
                                : wanted.stream().map(reads::selected).toList());
        return response;
    }

    private List<OffsetFetchResponseTopics> all() {
        var results = new ArrayList<OffsetFetchResponseTopics>();
        offsets.all().forEach((topic, partitions) -> {
            var result = new OffsetFetchResponseTopics().name(topic);
            partitions.forEach((partition, offset) -> {
                if (!topics.isDeleted(offset.topicId())) {
                    result.partitions().add(read(topic, partition));
                }
            });
            if (!result.partitions().isEmpty()) {
                results.add(result);
            }
        });
        return results;
    }

    private OffsetFetchResponseTopics selected(OffsetFetchRequestTopics topic) {
        var result = new OffsetFetchResponseTopics().name(topic.name()).topicId(topic.topicId());
        topic.partitionIndexes().forEach(partition -> result.partitions().add(read(topic.name(), partition)));
        return result;
    }

    private OffsetFetchResponsePartitions read(String topic, int partition) {
        var result = new OffsetFetchResponsePartitions()
                .partitionIndex(partition)
                .committedOffset(NO_OFFSET)
                .committedLeaderEpoch(-1)
                .metadata("");
        if (requireStable && offsets.isUnstable(topic, partition)) {
            // A newer commit is pending, so the consumer retries instead of reading records twice.
            return result.errorCode(ErrorCode.UNSTABLE_OFFSET_COMMIT.code());
        }
        offsets.find(topic, partition)
                .filter(committed -> !topics.isDeleted(committed.topicId()))
                .ifPresent(committed -> result.committedOffset(committed.offset())
                        .committedLeaderEpoch(committed.leaderEpoch())
                        .metadata(committed.metadata()));
        return result;
    }
}
