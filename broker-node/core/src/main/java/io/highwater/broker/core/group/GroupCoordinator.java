package io.highwater.broker.core.group;

import io.highwater.broker.core.WallClock;
import io.highwater.broker.core.group.assignor.Partition;
import io.highwater.broker.core.group.classic.ClassicGroup;
import io.highwater.broker.core.group.classic.ClassicProtocol;
import io.highwater.broker.core.group.consumer.ConsumerGroup;
import io.highwater.broker.core.group.consumer.ConsumerProtocol;
import io.highwater.broker.core.group.consumer.ConsumerSettings;
import io.highwater.broker.core.group.offset.OffsetCommits;
import io.highwater.broker.core.group.offset.OffsetReads;
import io.highwater.broker.core.group.offset.OffsetRecords;
import io.highwater.broker.core.group.offset.OffsetRemovals;
import io.highwater.broker.core.group.share.ShareGroup;
import io.highwater.broker.core.group.share.ShareProtocol;
import io.highwater.broker.core.group.share.ShareSettings;
import io.highwater.broker.core.group.share.StateChange;
import io.highwater.broker.core.group.state.Group;
import io.highwater.broker.core.group.state.Groups;
import io.highwater.broker.core.group.state.Topics;
import io.highwater.broker.core.limit.Budget;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.ProducerIdAndEpoch;
import io.highwater.broker.protocol.coordinator.GroupMetadataKey;
import io.highwater.broker.protocol.coordinator.OffsetCommitKey;
import io.highwater.broker.protocol.message.AlterShareGroupOffsetsRequest;
import io.highwater.broker.protocol.message.ConsumerGroupDescribeResponse;
import io.highwater.broker.protocol.message.ConsumerGroupHeartbeatRequest;
import io.highwater.broker.protocol.message.DeleteGroupsRequest;
import io.highwater.broker.protocol.message.DeleteShareGroupOffsetsRequest;
import io.highwater.broker.protocol.message.DescribeGroupsResponse.DescribedGroup;
import io.highwater.broker.protocol.message.HeartbeatRequest;
import io.highwater.broker.protocol.message.JoinGroupRequest;
import io.highwater.broker.protocol.message.LeaveGroupRequest;
import io.highwater.broker.protocol.message.ListGroupsResponse.ListedGroup;
import io.highwater.broker.protocol.message.OffsetCommitRequest;
import io.highwater.broker.protocol.message.OffsetDeleteRequest;
import io.highwater.broker.protocol.message.OffsetFetchRequest.OffsetFetchRequestGroup;
import io.highwater.broker.protocol.message.OffsetFetchResponse.OffsetFetchResponseGroup;
import io.highwater.broker.protocol.message.ShareGroupDescribeResponse;
import io.highwater.broker.protocol.message.ShareGroupHeartbeatRequest;
import io.highwater.broker.protocol.message.SyncGroupRequest;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/// Coordinates the groups of one partition of `__consumer_offsets`.
///
/// Every input updates the state and returns the effects that the host must execute, in order. Each request gets
/// exactly one [GroupEffect.Reply] with its token, from the same input or a later one. A response that a member or a
/// reader of offsets may rely on is sent only after its record has been appended.
///
/// Lifecycle: [#replay] every record of the partition, [#onLoaded], any inputs, [#onResigned].
///
/// Thread-safety: none; owned by the partition's shard.
public final class GroupCoordinator {
    private static final GroupTimer OFFSET_EXPIRY = new GroupTimer.OffsetExpiry();

    private final GroupSettings settings;
    private final Topics topics;
    private final Groups groups;
    private final EffectCollector effects;
    private final Timers timers;
    private final ClassicProtocol classic;
    private final ConsumerProtocol consumer;
    private final ShareProtocol share;
    private final OffsetCommits commits;
    private final OffsetRemovals removals;

    /// Creates a coordinator without a memory limit.
    public GroupCoordinator(GroupSettings settings, RandomGenerator random) {
        this(settings, Budget.unlimited(), random);
    }

    /// Creates a coordinator without topic metadata, whose consumer groups are assigned no partitions.
    public GroupCoordinator(GroupSettings settings, Budget memory, RandomGenerator random) {
        this(settings, _ -> ConsumerSettings.DEFAULTS, Topics.NONE, memory, random);
    }

    /// Creates a coordinator for a host that passes wall-clock time as `nowMs`.
    public GroupCoordinator(
            GroupSettings settings,
            Function<String, ConsumerSettings> consumerSettings,
            Topics topics,
            Budget memory,
            RandomGenerator random) {
        this(settings, consumerSettings, topics, memory, random, WallClock.NEVER_SET);
    }

    /// Creates a coordinator with the default settings for share groups.
    public GroupCoordinator(
            GroupSettings settings,
            Function<String, ConsumerSettings> consumerSettings,
            Topics topics,
            Budget memory,
            RandomGenerator random,
            WallClock clock) {
        this(settings, consumerSettings, _ -> ShareSettings.DEFAULTS, topics, memory, random, clock);
    }

    /// @param consumerSettings returns the current settings of a consumer group, by group id
    /// @param shareSettings returns the current settings of a share group, by group id
    /// @param memory the budget for groups, members and offsets; requests that exceed it are rejected
    /// @param random source of the random part of member ids
    public GroupCoordinator(
            GroupSettings settings,
            Function<String, ConsumerSettings> consumerSettings,
            Function<String, ShareSettings> shareSettings,
            Topics topics,
            Budget memory,
            RandomGenerator random,
            WallClock clock) {
        this.settings = settings;
        this.effects = new EffectCollector(clock);
        this.timers = effects.timers();
        this.topics = topics;
        this.groups = new Groups(memory, effects, (group, nowMs) -> new ClassicGroup(group, effects, nowMs));
        this.classic = new ClassicProtocol(settings, random, groups, effects);
        this.consumer = new ConsumerProtocol(consumerSettings, topics, random, groups, effects, classic);
        this.share = new ShareProtocol(shareSettings, topics, groups, effects);
        this.commits = new OffsetCommits(settings, groups, effects);
        this.removals = new OffsetRemovals(settings, groups, effects, topics);
    }

    // ---- requests

    /// Handles JoinGroup. Responds at once if it is rejected or changes nothing, else when the join phase ends.
    public List<GroupEffect> onJoinGroup(JoinGroupRequest request, RequestContext context, long nowMs) {
        consumerGroup(request.groupId())
                .ifPresentOrElse(
                        group -> consumer.classicRequests().onJoinGroup(group, request, context, nowMs),
                        () -> classic.onJoinGroup(request, context, nowMs));
        return effects();
    }

    /// Handles SyncGroup. Responds when the leader's assignment has been written.
    public List<GroupEffect> onSyncGroup(SyncGroupRequest request, RequestContext context, long nowMs) {
        consumerGroup(request.groupId())
                .ifPresentOrElse(
                        group -> consumer.classicRequests().onSyncGroup(group, request, context, nowMs),
                        () -> classic.onSyncGroup(request, context));
        return effects();
    }

    /// Handles Heartbeat, and responds at once.
    public List<GroupEffect> onHeartbeat(HeartbeatRequest request, RequestContext context, long nowMs) {
        consumerGroup(request.groupId())
                .ifPresentOrElse(
                        group -> consumer.classicRequests().onHeartbeat(group, request, context, nowMs),
                        () -> classic.onHeartbeat(request, context, nowMs));
        return effects();
    }

    /// Handles LeaveGroup. Responds at once, or after the last member's departure has been written.
    public List<GroupEffect> onLeaveGroup(LeaveGroupRequest request, RequestContext context, long nowMs) {
        consumerGroup(request.groupId())
                .ifPresentOrElse(
                        group -> consumer.classicRequests().onLeaveGroup(group, request, context, nowMs),
                        () -> classic.onLeaveGroup(request, context, nowMs));
        return effects();
    }

    /// Handles ConsumerGroupHeartbeat. Responds when the member's records have been written, usually at once. The
    /// host must validate a subscribed regex beforehand, and call [#regexToResolve] afterwards.
    public List<GroupEffect> onConsumerGroupHeartbeat(
            ConsumerGroupHeartbeatRequest request, RequestContext context, long nowMs) {
        consumer.onHeartbeat(request, context, nowMs);
        return effects();
    }

    /// Handles ShareGroupHeartbeat. Responds when the member's records have been written, usually at once.
    public List<GroupEffect> onShareGroupHeartbeat(
            ShareGroupHeartbeatRequest request, RequestContext context, long nowMs) {
        share.onHeartbeat(request, context, nowMs);
        return effects();
    }

    /// Handles AlterShareGroupOffsets. Responds when the share coordinators have stored the offsets.
    public List<GroupEffect> onAlterShareGroupOffsets(
            AlterShareGroupOffsetsRequest request, RequestContext context, long nowMs) {
        share.offsets().alter(request, context, nowMs);
        return effects();
    }

    /// Handles DeleteShareGroupOffsets. Responds when the share coordinators have deleted the offsets.
    public List<GroupEffect> onDeleteShareGroupOffsets(DeleteShareGroupOffsetsRequest request, RequestContext context) {
        share.offsets().delete(request, context);
        return effects();
    }

    /// Handles OffsetCommit. Responds when the offsets are written. The host checks that the partitions exist.
    public List<GroupEffect> onOffsetCommit(OffsetCommitRequest request, RequestContext context, long nowMs) {
        return onTxnOffsetCommit(request, ProducerIdAndEpoch.NONE, context, nowMs);
    }

    /// Like [#onOffsetCommit], but the offsets take effect in [#onTransactionEnded]. The host must have verified
    /// that this coordinator's partition is part of the producer's transaction.
    public List<GroupEffect> onTxnOffsetCommit(
            OffsetCommitRequest request, ProducerIdAndEpoch producer, RequestContext context, long nowMs) {
        commits.on(request, producer, context, nowMs);
        return effects();
    }

    /// Handles DeleteGroups. The request must contain only this coordinator's groups.
    public List<GroupEffect> onDeleteGroups(DeleteGroupsRequest request, RequestContext context, long nowMs) {
        removals.onDeleteGroups(request, context);
        return effects();
    }

    /// Handles OffsetDelete. The host checks that the partitions exist.
    public List<GroupEffect> onOffsetDelete(OffsetDeleteRequest request, RequestContext context, long nowMs) {
        removals.onOffsetDelete(request, context);
        return effects();
    }

    // ---- reads

    /// Returns a group's committed offsets; all of them if the request names no topics. An empty group, an unknown
    /// group and an unknown partition all yield offset -1.
    ///
    /// @param requireStable whether to reject partitions with an in-flight or pending transactional commit
    public OffsetFetchResponseGroup fetchOffsets(OffsetFetchRequestGroup request, boolean requireStable) {
        return OffsetReads.fetch(groups.find(request.groupId()), request, requireStable, topics);
    }

    /// Returns the groups with these states and types, ignoring case. An empty filter matches all groups.
    public List<ListedGroup> listGroups(List<String> states, List<String> types) {
        var inState = filter(states);
        var ofType = filter(types);
        return groups.all().stream()
                .map(group -> group.kind().listed())
                .filter(listed -> inState.test(listed.groupState()) && ofType.test(listed.groupType()))
                .toList();
    }

    private static Predicate<String> filter(List<String> names) {
        var wanted =
                names.stream().map(name -> name.trim().toLowerCase(Locale.ROOT)).collect(Collectors.toSet());
        return name -> wanted.isEmpty() || wanted.contains(name.toLowerCase(Locale.ROOT));
    }

    /// Describes a classic group and its members.
    public DescribedGroup describeGroup(String groupId, short version) {
        return classic.describe(groupId, version);
    }

    public ConsumerGroupDescribeResponse.DescribedGroup describeConsumerGroup(String groupId) {
        return consumer.describe(groupId);
    }

    public ShareGroupDescribeResponse.DescribedGroup describeShareGroup(String groupId) {
        return share.describe(groupId);
    }

    /// Returns the partitions for which a share group has state, or an empty list for any other group.
    public List<Partition> sharePartitions(String groupId) {
        return share.partitions(groupId);
    }

    /// Returns a member's regex if the host should resolve it to topics and call [#onRegexResolved]. Resolving can
    /// be slow, and depends on the member's ACLs.
    public Optional<String> regexToResolve(String groupId, String memberId, long nowMs) {
        return consumerGroup(groupId).flatMap(group -> consumer.regexToResolve(group, memberId, nowMs));
    }

    /// Returns the topics that have offsets but do not exist, because they were deleted while no coordinator ran.
    public List<String> missingTopics() {
        return groups.all().stream()
                .flatMap(group -> group.offsets().all().keySet().stream())
                .distinct()
                .filter(name -> topics.named(name).isEmpty())
                .toList();
    }

    // ---- the host's events

    /// Stores the topics that the host has resolved for a regex.
    ///
    /// @param version the [Topics#version] from before the resolution started
    public List<GroupEffect> onRegexResolved(
            String groupId, String regex, List<String> topics, long version, long nowMs) {
        consumerGroup(groupId).ifPresent(group -> consumer.onRegexResolved(group, regex, topics, version, nowMs));
        return effects();
    }

    /// Drains the requests for the share coordinators. Call after each input, and report results to
    /// [#onStateChanged].
    public List<StateChange> takeStateChanges() {
        return share.takeChanges();
    }

    /// @param error `NONE` if the whole change was applied; otherwise any part of it may have been
    public List<GroupEffect> onStateChanged(StateChange change, ErrorCode error, long nowMs) {
        share.onChanged(change, error, nowMs);
        return effects();
    }

    /// Handles a timer. Stale and early firings are ignored.
    public List<GroupEffect> onTimer(GroupTimer timer, long nowMs) {
        if (timers.isDue(timer, nowMs)) {
            due(timer, nowMs);
        }
        return effects();
    }

    private void due(GroupTimer timer, long nowMs) {
        switch (timer) {
            case GroupTimer.SessionTimeout(String groupId, String memberId) -> {
                switch (groups.find(groupId).map(Group::kind).orElse(null)) {
                    case ClassicGroup group -> classic.onSessionTimeout(group, memberId, nowMs);
                    case ConsumerGroup group -> consumer.onTimeout(group, memberId, nowMs);
                    case ShareGroup group -> group.remove(memberId, nowMs);
                    case null, default -> {}
                }
            }
            case GroupTimer.JoinDeadline(String groupId) ->
                groups.find(groupId, ClassicGroup.class).ifPresent(group -> classic.onJoinDeadline(group, nowMs));
            case GroupTimer.SyncDeadline(String groupId) ->
                groups.find(groupId, ClassicGroup.class).ifPresent(group -> classic.onSyncDeadline(group, nowMs));
            case GroupTimer.OffsetExpiry() -> {
                share.dropDeletedTopics();
                removals.expire(effects.timestampMs(nowMs));
                timers.schedule(OFFSET_EXPIRY, nowMs + settings.offsetsExpiryIntervalMs());
            }
        }
    }

    /// Completes an append that has become durable.
    public List<GroupEffect> onAppended(long appendId, long nowMs) {
        effects.complete(appendId, ErrorCode.NONE, nowMs);
        return effects();
    }

    /// Fails an append. `error` is the log's error code.
    public List<GroupEffect> onAppendFailed(long appendId, ErrorCode error, long nowMs) {
        effects.complete(appendId, error, nowMs);
        return effects();
    }

    /// Applies a producer's transaction marker. Must be called in log order, also during replay.
    public void onTransactionEnded(long producerId, boolean commits) {
        groups.endTransaction(producerId, commits);
        groups.settle();
    }

    /// Deletes the committed offsets of topics that were deleted.
    public List<GroupEffect> onTopicsDeleted(List<String> topics, long nowMs) {
        removals.onTopicsDeleted(topics);
        return effects();
    }

    // ---- loading and resigning

    /// Replays one record. Must be called in log order, before [#onLoaded].
    public void replay(GroupRecord record) {
        replay(record, ProducerIdAndEpoch.NONE.id());
    }

    /// Replays one record of a producer's transaction.
    public void replay(GroupRecord record, long producerId) {
        switch (record.key()) {
            case OffsetCommitKey key -> OffsetRecords.replay(groups, key, record.value(), record.owner(), producerId);
            case GroupMetadataKey key -> classic.replay(key, record.value(), record.owner());
            default -> {
                consumer.replay(record.key(), record.value(), record.owner());
                share.replay(record.key(), record.value(), record.owner());
            }
        }
        groups.settle();
    }

    /// Called after the whole partition has been replayed. Restarts the members' sessions, so that the time without
    /// a coordinator does not count against them.
    public List<GroupEffect> onLoaded(long nowMs) {
        for (var group : groups.all()) {
            group.as(ClassicGroup.class).ifPresent(members -> classic.onLoaded(members, nowMs));
            group.as(ConsumerGroup.class).ifPresent(members -> consumer.onLoaded(members, nowMs));
            group.as(ShareGroup.class).ifPresent(members -> members.onLoaded(nowMs));
        }
        timers.schedule(OFFSET_EXPIRY, nowMs + settings.offsetsExpiryIntervalMs());
        return effects();
    }

    /// Called when the partition's leadership is lost. Fails waiting requests with `NOT_COORDINATOR` and clears all
    /// state. The host must not report the results of in-flight appends afterwards.
    public List<GroupEffect> onResigned(long nowMs) {
        for (var group : groups.all()) {
            group.as(ClassicGroup.class).ifPresent(members -> classic.dismiss(members, ErrorCode.NOT_COORDINATOR));
            group.as(ShareGroup.class).ifPresent(ShareGroup::onResigned);
        }
        effects.failAll(ErrorCode.NOT_COORDINATOR, nowMs);
        groups.clear(ErrorCode.NOT_COORDINATOR, nowMs);
        timers.cancelAll();
        effects.forgetAppends();
        return effects().stream()
                .filter(effect -> effect instanceof GroupEffect.Reply || effect instanceof GroupEffect.CancelTimer)
                .toList();
    }

    private Optional<ConsumerGroup> consumerGroup(String groupId) {
        return groups.find(groupId, ConsumerGroup.class);
    }

    private List<GroupEffect> effects() {
        groups.settle();
        return effects.drain();
    }
}
