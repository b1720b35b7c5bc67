package io.highwater.broker.server.wiring;

import io.highwater.broker.core.controller.Controller;
import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.message.AllocateProducerIdsRequest;
import io.highwater.broker.protocol.message.AllocateProducerIdsResponse;
import io.highwater.broker.protocol.message.AlterPartitionRequest;
import io.highwater.broker.protocol.message.AlterPartitionResponse;
import io.highwater.broker.protocol.message.AssignReplicasToDirsRequest;
import io.highwater.broker.protocol.message.BeginQuorumEpochRequest;
import io.highwater.broker.protocol.message.BrokerHeartbeatResponse;
import io.highwater.broker.protocol.message.BrokerRegistrationResponse;
import io.highwater.broker.protocol.message.EndQuorumEpochRequest;
import io.highwater.broker.protocol.message.FetchSnapshotRequest;
import io.highwater.broker.protocol.message.UpdateRaftVoterRequest;
import io.highwater.broker.protocol.message.VoteRequest;
import io.highwater.broker.server.api.Api;
import io.highwater.broker.server.api.DecisionHandler;
import io.highwater.broker.server.api.DiskFullResponses;
import io.highwater.broker.server.api.Handler;
import io.highwater.broker.server.api.StageHandler;
import io.highwater.broker.server.api.UnforwardedHandler;
import io.highwater.broker.server.api.cluster.BrokerHeartbeatHandler;
import io.highwater.broker.server.api.cluster.BrokerRegistrationHandler;
import io.highwater.broker.server.runtime.controller.LostReplicas;
import io.highwater.broker.server.runtime.quorum.QuorumChanges;
import io.highwater.broker.server.runtime.quorum.RaftRequestHandler;
import java.util.List;

/// Creates the handlers of the APIs that nodes use among themselves, except those that clients also use.
final class InterBrokerApis {
    private InterBrokerApis() {}

    static List<Handler<?, ?>> handlers(Apis apis) {
        RaftRequestHandler quorum = apis.quorumAnswers();
        Controller controller = apis.controller();
        return List.of(
                new StageHandler<>(Api.of(ApiKey.VOTE, 0, 2, VoteRequest::read), quorum::vote),
                new StageHandler<>(
                        Api.of(ApiKey.BEGIN_QUORUM_EPOCH, 0, 1, BeginQuorumEpochRequest::read), quorum::begin),
                new StageHandler<>(Api.of(ApiKey.END_QUORUM_EPOCH, 0, 1, EndQuorumEpochRequest::read), quorum::end),
                new StageHandler<>(
                        Api.of(ApiKey.FETCH_SNAPSHOT, 0, 1, FetchSnapshotRequest::read), quorum::fetchSnapshot),
                new StageHandler<>(
                        Api.of(ApiKey.UPDATE_RAFT_VOTER, 0, 0, UpdateRaftVoterRequest::read),
                        new QuorumChanges(apis.host().quorum())::update),
                new UnforwardedHandler<>(
                        new BrokerRegistrationHandler(apis.controllerTasks(), apis.clusterId()),
                        error -> new BrokerRegistrationResponse().errorCode(error)),
                new UnforwardedHandler<>(
                        new BrokerHeartbeatHandler(apis.controllerTasks()),
                        error -> new BrokerHeartbeatResponse().errorCode(error)),
                new UnforwardedHandler<>(
                        new DecisionHandler<>(
                                Api.of(ApiKey.ALTER_PARTITION, 2, 3, AlterPartitionRequest::read),
                                apis.host(),
                                (image, call, request) -> controller.alterPartition(image, request, call.version()),
                                DiskFullResponses::alterPartition),
                        error -> new AlterPartitionResponse().errorCode(error)),
                new DecisionHandler<>(
                        Api.of(ApiKey.ASSIGN_REPLICAS_TO_DIRS, 0, 0, AssignReplicasToDirsRequest::read),
                        apis.host(),
                        (image, _, request) -> LostReplicas.decide(controller, image, request),
                        DiskFullResponses::assignReplicasToDirs),
                new UnforwardedHandler<>(
                        new DecisionHandler<>(
                                Api.of(ApiKey.ALLOCATE_PRODUCER_IDS, 0, 0, AllocateProducerIdsRequest::read),
                                apis.host(),
                                (image, _, request) -> controller.allocateProducerIds(image, request),
                                DiskFullResponses::allocateProducerIds),
                        error -> new AllocateProducerIdsResponse().errorCode(error)));
    }
}
