package io.highwater.broker.core.group.offset;

import io.highwater.broker.core.group.state.Caller;
import io.highwater.broker.core.group.state.CommittedOffset;
import io.highwater.broker.core.group.state.Effects;
import io.highwater.broker.core.group.state.Group;
import io.highwater.broker.core.group.state.Groups;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.ProducerIdAndEpoch;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.protocol.message.OffsetCommitRequest;
import io.highwater.broker.protocol.message.OffsetCommitRequest.OffsetCommitRequestPartition;
import io.highwater.broker.protocol.message.OffsetCommitRequest.OffsetCommitRequestTopic;
import io.highwater.broker.protocol.message.OffsetCommitResponse;
import io.highwater.broker.protocol.message.OffsetCommitResponse.OffsetCommitResponsePartition;
import io.highwater.broker.protocol.message.OffsetCommitResponse.OffsetCommitResponseTopic;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;

/// Handles offset commits from group members, and from simple consumers and tools that are not members.
///
/// An offset becomes visible only after its record is in the log, so that a reader never gets an offset that is then
/// lost.
public final class OffsetCommits {
    /// The first OffsetCommit version that returns `GROUP_ID_NOT_FOUND` for an unknown group.
    private static final short NAMES_UNKNOWN_GROUP = 9;

    private static final long NO_EXPIRY = -1;

    /// The interval at which an idle consumer's unchanged offsets are written again, because lag monitors that read
    /// the log drop a group without commits. Burrow tolerates the gap: it rates a consumer without lag as healthy.
    private static final long REPEAT_MS = 600_000;

    private final OffsetSettings settings;
    private final Groups groups;
    private final Effects effects;

    /// Whether the last commit, and so the log before it, is fully replicated. Until then, unchanged commits are
    /// written too, because the offsets that a new coordinator has loaded may be on no other replica.
    private boolean isLogCommitted;

    public OffsetCommits(OffsetSettings settings, Groups groups, Effects effects) {
        this.settings = settings;
        this.groups = groups;
        this.effects = effects;
    }

    /// @param producer the producer of a transactional commit, otherwise [ProducerIdAndEpoch#NONE]
    public void on(OffsetCommitRequest request, ProducerIdAndEpoch producer, Caller caller, long nowMs) {
        var known = groups.find(request.groupId());
        if (known.isEmpty() && !isSimple(request)) {
            var error = caller.version() >= NAMES_UNKNOWN_GROUP
                    ? ErrorCode.GROUP_ID_NOT_FOUND
                    : ErrorCode.ILLEGAL_GENERATION;
            effects.reply(caller.token(), refusal(request, error));
            return;
        }
        // A commit without a member creates the group: that is how tools set offsets before the first consumer.
        var group = groups.findOrCreate(request.groupId(), nowMs);
        group.adopt(caller.user());
        var isTransactional = !producer.equals(ProducerIdAndEpoch.NONE);
        var error = group.kind().isDead()
                ? ErrorCode.COORDINATOR_NOT_AVAILABLE
                : group.kind().admitCommit(request, isTransactional, caller.version(), nowMs);
        if (error == ErrorCode.NONE) {
            commit(group, request, producer, caller, effects.timestampMs(nowMs));
        } else {
            effects.reply(caller.token(), refusal(request, error));
        }
        groups.removeIfUnused(group);
    }

    private static boolean isSimple(OffsetCommitRequest request) {
        return request.generationIdOrMemberEpoch() < 0;
    }

    private void commit(
            Group group, OffsetCommitRequest request, ProducerIdAndEpoch producer, Caller caller, long timestampMs) {
        var newest = new LinkedHashMap<TopicPartition, Commit>();
        var response = new OffsetCommitResponse();
        for (var topic : request.topics()) {
            var result = topicResult(topic);
            for (var partition : topic.partitions()) {
                var error = isTooLong(partition) ? ErrorCode.OFFSET_METADATA_TOO_LARGE : ErrorCode.NONE;
                if (error == ErrorCode.NONE) {
                    var commit = Commit.of(request, topic, partition, timestampMs);
                    newest.put(commit.partition(), commit);
                }
                result.partitions().add(partitionResult(partition, error));
            }
            response.topics().add(result);
        }
        var accepted = List.copyOf(newest.values());
        if (accepted.isEmpty() || (producer.equals(ProducerIdAndEpoch.NONE) && changeNothing(group, accepted))) {
            effects.reply(caller.token(), response);
        } else if (groups.mayGrow(group, growth(group, accepted))) {
            store(group, accepted, producer, request, response, caller);
        } else if (producer.equals(ProducerIdAndEpoch.NONE)) {
            storeWhatOnlyMovesOn(group, accepted, request, response, caller);
        } else {
            // A non-retriable error would be fatal to the producer. This one surfaces as a timeout.
            effects.reply(caller.token(), refusal(request, ErrorCode.COORDINATOR_NOT_AVAILABLE));
        }
    }

    /// Stores only the offsets that need no more memory. Clients commit all partitions together, so one that does
    /// not fit must not block the others.
    private void storeWhatOnlyMovesOn(
            Group group,
            List<Commit> commits,
            OffsetCommitRequest request,
            OffsetCommitResponse response,
            Caller caller) {
        var moving = commits.stream()
                .filter(commit -> group.offsets().growth(commit.partition(), commit.offset()) == 0)
                .toList();
        var stored = moving.stream().map(Commit::partition).collect(Collectors.toSet());
        for (var topic : response.topics()) {
            topic.partitions().stream()
                    .filter(result -> result.errorCode() == ErrorCode.NONE.code())
                    .filter(result -> !stored.contains(new TopicPartition(topic.name(), result.partitionIndex())))
                    .forEach(result -> result.errorCode(ErrorCode.INVALID_COMMIT_OFFSET_SIZE.code()));
        }
        if (moving.isEmpty()) {
            effects.reply(caller.token(), response);
        } else {
            store(group, moving, ProducerIdAndEpoch.NONE, request, response, caller);
        }
    }

    private static long growth(Group group, List<Commit> commits) {
        long bytes = 0;
        for (var commit : commits) {
            bytes += group.offsets().growth(commit.partition(), commit.offset());
        }
        return group.offsets().beyondReserve(bytes);
    }

    private boolean changeNothing(Group group, List<Commit> commits) {
        if (!isLogCommitted || !group.kind().isAtWork()) {
            return false;
        }
        // The commit timestamp may determine when the offset expires, so refresh it in time.
        var withinMs = Math.min(REPEAT_MS, settings.offsetsRetentionMs() / 10);
        for (var commit : commits) {
            if (!group.offsets().holds(commit.partition(), commit.offset(), withinMs)) {
                return false;
            }
        }
        return true;
    }

    private boolean isTooLong(OffsetCommitRequestPartition partition) {
        var metadata = partition.committedMetadata();
        return metadata != null && metadata.length() > settings.offsetMetadataMaxSize();
    }

    private void store(
            Group group,
            List<Commit> commits,
            ProducerIdAndEpoch producer,
            OffsetCommitRequest request,
            OffsetCommitResponse response,
            Caller caller) {
        commits.forEach(commit -> group.offsets().commitStarted(commit.partition()));
        var entries = commits.stream()
                .map(commit -> OffsetRecords.offset(group, commit.partition(), commit.offset()))
                .toList();
        effects.append(entries, group.owner(), producer, (error, _) -> {
            isLogCommitted = error == ErrorCode.NONE;
            for (var commit : commits) {
                group.offsets().commitEnded(commit.partition());
                if (error == ErrorCode.NONE) {
                    groups.putOffset(group, commit.partition(), commit.offset(), producer.id());
                }
            }
            effects.reply(caller.token(), error == ErrorCode.NONE ? response : refusal(request, error));
            groups.removeIfUnused(group);
        });
    }

    /// One accepted partition of a commit.
    private record Commit(TopicPartition partition, CommittedOffset offset) {
        static Commit of(
                OffsetCommitRequest request,
                OffsetCommitRequestTopic topic,
                OffsetCommitRequestPartition partition,
                long timestampMs) {
            var metadata = partition.committedMetadata();
            var offset = new CommittedOffset(
                    partition.committedOffset(),
                    partition.committedLeaderEpoch(),
                    metadata == null ? "" : metadata,
                    timestampMs,
                    request.retentionTimeMs() < 0 ? NO_EXPIRY : timestampMs + request.retentionTimeMs(),
                    topic.topicId());
            return new Commit(new TopicPartition(topic.name(), partition.partitionIndex()), offset);
        }
    }

    private static OffsetCommitResponse refusal(OffsetCommitRequest request, ErrorCode error) {
        var response = new OffsetCommitResponse();
        for (var topic : request.topics()) {
            var result = topicResult(topic);
            topic.partitions().forEach(partition -> result.partitions().add(partitionResult(partition, error)));
            response.topics().add(result);
        }
        return response;
    }

    private static OffsetCommitResponseTopic topicResult(OffsetCommitRequestTopic topic) {
        return new OffsetCommitResponseTopic().name(topic.name()).topicId(topic.topicId());
    }

    private static OffsetCommitResponsePartition partitionResult(
            OffsetCommitRequestPartition partition, ErrorCode error) {
        return new OffsetCommitResponsePartition()
                .partitionIndex(partition.partitionIndex())
                .errorCode(error.code());
    }
}
