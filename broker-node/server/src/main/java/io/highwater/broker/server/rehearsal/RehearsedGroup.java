package io.highwater.broker.server.rehearsal;

import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.protocol.message.FindCoordinatorRequest;
import io.highwater.broker.protocol.message.FindCoordinatorResponse;
import io.highwater.broker.protocol.message.HeartbeatRequest;
import io.highwater.broker.protocol.message.HeartbeatResponse;
import io.highwater.broker.protocol.message.JoinGroupRequest;
import io.highwater.broker.protocol.message.JoinGroupResponse;
import io.highwater.broker.protocol.message.OffsetCommitRequest;
import io.highwater.broker.protocol.message.OffsetCommitResponse;
import io.highwater.broker.protocol.message.SyncGroupRequest;
import io.highwater.broker.protocol.message.SyncGroupResponse;
import java.util.List;

/// Rehearses the requests that even an idle group member sends: heartbeats, and new and repeated offset commits.
final class RehearsedGroup {
    private static final String GROUP = "rehearsal";

    /// The last JoinGroup version in which a new member needs only one request.
    private static final int JOIN_VERSION = 3;

    private final RehearsalClient client;
    private final Uuid topic;
    private final JoinGroupResponse member;

    RehearsedGroup(RehearsalClient client, Uuid topic) {
        this.client = client;
        this.topic = topic;
        var search = new FindCoordinatorRequest().coordinatorKeys(List.of(GROUP));
        RehearsalClient.retry(
                () -> client.ask(ApiKey.FIND_COORDINATOR, 4, search, FindCoordinatorResponse::read),
                answer -> answer.coordinators().getFirst().errorCode());
        var join = new JoinGroupRequest()
                .groupId(GROUP)
                .sessionTimeoutMs(RehearsalClient.TIMEOUT_MS)
                .rebalanceTimeoutMs(RehearsalClient.TIMEOUT_MS)
                .protocolType(GROUP)
                .protocols(List.of(new JoinGroupRequest.JoinGroupRequestProtocol().name(GROUP)));
        this.member = RehearsalClient.retry(
                () -> client.ask(ApiKey.JOIN_GROUP, JOIN_VERSION, join, JoinGroupResponse::read),
                JoinGroupResponse::errorCode);
        var sync = new SyncGroupRequest()
                .groupId(GROUP)
                .generationId(member.generationId())
                .memberId(member.memberId());
        RehearsalClient.retry(
                () -> client.ask(ApiKey.SYNC_GROUP, 3, sync, SyncGroupResponse::read), SyncGroupResponse::errorCode);
    }

    void play(int round) {
        var heartbeat = new HeartbeatRequest()
                .groupId(GROUP)
                .generationId(member.generationId())
                .memberId(member.memberId());
        RehearsalClient.retry(
                () -> client.ask(ApiKey.HEARTBEAT, 4, heartbeat, HeartbeatResponse::read),
                HeartbeatResponse::errorCode);
        var commit = new OffsetCommitRequest()
                .groupId(GROUP)
                .generationIdOrMemberEpoch(member.generationId())
                .memberId(member.memberId())
                .topics(List.of(new OffsetCommitRequest.OffsetCommitRequestTopic()
                        .topicId(topic)
                        .partitions(List.of(
                                new OffsetCommitRequest.OffsetCommitRequestPartition().committedOffset(round / 2)))));
        RehearsalClient.retry(
                () -> client.ask(ApiKey.OFFSET_COMMIT, 10, commit, OffsetCommitResponse::read),
                answer -> answer.topics().getFirst().partitions().getFirst().errorCode());
    }
}
