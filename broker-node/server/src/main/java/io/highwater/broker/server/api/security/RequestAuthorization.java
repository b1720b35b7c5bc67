package io.highwater.broker.server.api.security;

import static io.highwater.broker.core.controller.security.AclOperation.ALTER;
import static io.highwater.broker.core.controller.security.AclOperation.ALTER_CONFIGS;
import static io.highwater.broker.core.controller.security.AclOperation.CLUSTER_ACTION;
import static io.highwater.broker.core.controller.security.AclOperation.DESCRIBE;
import static io.highwater.broker.core.controller.security.AclOperation.DESCRIBE_CONFIGS;
import static io.highwater.broker.core.controller.security.AclOperation.READ;
import static io.highwater.broker.core.controller.security.AclOperation.WRITE;
import static io.highwater.broker.core.controller.security.ResourceType.GROUP;
import static io.highwater.broker.core.controller.security.ResourceType.TRANSACTIONAL_ID;

import io.highwater.broker.core.controller.image.Tenant;
import io.highwater.broker.core.controller.security.AclOperation;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.AddOffsetsToTxnRequest;
import io.highwater.broker.protocol.message.AddPartitionsToTxnRequest;
import io.highwater.broker.protocol.message.AddRaftVoterRequest;
import io.highwater.broker.protocol.message.AddRaftVoterResponse;
import io.highwater.broker.protocol.message.AllocateProducerIdsRequest;
import io.highwater.broker.protocol.message.AllocateProducerIdsResponse;
import io.highwater.broker.protocol.message.AlterClientQuotasRequest;
import io.highwater.broker.protocol.message.AlterConfigsRequest;
import io.highwater.broker.protocol.message.AlterPartitionReassignmentsRequest;
import io.highwater.broker.protocol.message.AlterPartitionRequest;
import io.highwater.broker.protocol.message.AlterPartitionResponse;
import io.highwater.broker.protocol.message.AlterReplicaLogDirsRequest;
import io.highwater.broker.protocol.message.AlterShareGroupOffsetsRequest;
import io.highwater.broker.protocol.message.AlterUserScramCredentialsRequest;
import io.highwater.broker.protocol.message.ApiVersionsRequest;
import io.highwater.broker.protocol.message.AssignReplicasToDirsRequest;
import io.highwater.broker.protocol.message.AssignReplicasToDirsResponse;
import io.highwater.broker.protocol.message.BeginQuorumEpochRequest;
import io.highwater.broker.protocol.message.BeginQuorumEpochResponse;
import io.highwater.broker.protocol.message.BrokerHeartbeatRequest;
import io.highwater.broker.protocol.message.BrokerHeartbeatResponse;
import io.highwater.broker.protocol.message.BrokerRegistrationRequest;
import io.highwater.broker.protocol.message.BrokerRegistrationResponse;
import io.highwater.broker.protocol.message.ConsumerGroupDescribeRequest;
import io.highwater.broker.protocol.message.ConsumerGroupHeartbeatRequest;
import io.highwater.broker.protocol.message.CreateAclsRequest;
import io.highwater.broker.protocol.message.CreateDelegationTokenRequest;
import io.highwater.broker.protocol.message.CreatePartitionsRequest;
import io.highwater.broker.protocol.message.CreateTopicsRequest;
import io.highwater.broker.protocol.message.DeleteAclsRequest;
import io.highwater.broker.protocol.message.DeleteGroupsRequest;
import io.highwater.broker.protocol.message.DeleteRecordsRequest;
import io.highwater.broker.protocol.message.DeleteShareGroupOffsetsRequest;
import io.highwater.broker.protocol.message.DeleteShareGroupStateRequest;
import io.highwater.broker.protocol.message.DeleteTopicsRequest;
import io.highwater.broker.protocol.message.DescribeAclsRequest;
import io.highwater.broker.protocol.message.DescribeAclsResponse;
import io.highwater.broker.protocol.message.DescribeClientQuotasRequest;
import io.highwater.broker.protocol.message.DescribeClientQuotasResponse;
import io.highwater.broker.protocol.message.DescribeClusterRequest;
import io.highwater.broker.protocol.message.DescribeConfigsRequest;
import io.highwater.broker.protocol.message.DescribeDelegationTokenRequest;
import io.highwater.broker.protocol.message.DescribeGroupsRequest;
import io.highwater.broker.protocol.message.DescribeLogDirsRequest;
import io.highwater.broker.protocol.message.DescribeLogDirsResponse;
import io.highwater.broker.protocol.message.DescribeProducersRequest;
import io.highwater.broker.protocol.message.DescribeQuorumRequest;
import io.highwater.broker.protocol.message.DescribeQuorumResponse;
import io.highwater.broker.protocol.message.DescribeShareGroupOffsetsRequest;
import io.highwater.broker.protocol.message.DescribeTopicPartitionsRequest;
import io.highwater.broker.protocol.message.DescribeTransactionsRequest;
import io.highwater.broker.protocol.message.DescribeUserScramCredentialsRequest;
import io.highwater.broker.protocol.message.ElectLeadersRequest;
import io.highwater.broker.protocol.message.EndQuorumEpochRequest;
import io.highwater.broker.protocol.message.EndQuorumEpochResponse;
import io.highwater.broker.protocol.message.EndTxnRequest;
import io.highwater.broker.protocol.message.EndTxnResponse;
import io.highwater.broker.protocol.message.EnvelopeRequest;
import io.highwater.broker.protocol.message.EnvelopeResponse;
import io.highwater.broker.protocol.message.ExpireDelegationTokenRequest;
import io.highwater.broker.protocol.message.FetchRequest;
import io.highwater.broker.protocol.message.FetchSnapshotRequest;
import io.highwater.broker.protocol.message.FetchSnapshotResponse;
import io.highwater.broker.protocol.message.FindCoordinatorRequest;
import io.highwater.broker.protocol.message.HeartbeatRequest;
import io.highwater.broker.protocol.message.HeartbeatResponse;
import io.highwater.broker.protocol.message.IncrementalAlterConfigsRequest;
import io.highwater.broker.protocol.message.InitProducerIdRequest;
import io.highwater.broker.protocol.message.InitializeShareGroupStateRequest;
import io.highwater.broker.protocol.message.JoinGroupRequest;
import io.highwater.broker.protocol.message.JoinGroupResponse;
import io.highwater.broker.protocol.message.LeaveGroupRequest;
import io.highwater.broker.protocol.message.LeaveGroupResponse;
import io.highwater.broker.protocol.message.ListConfigResourcesRequest;
import io.highwater.broker.protocol.message.ListConfigResourcesResponse;
import io.highwater.broker.protocol.message.ListGroupsRequest;
import io.highwater.broker.protocol.message.ListOffsetsRequest;
import io.highwater.broker.protocol.message.ListPartitionReassignmentsRequest;
import io.highwater.broker.protocol.message.ListTransactionsRequest;
import io.highwater.broker.protocol.message.MetadataRequest;
import io.highwater.broker.protocol.message.OffsetCommitRequest;
import io.highwater.broker.protocol.message.OffsetDeleteRequest;
import io.highwater.broker.protocol.message.OffsetFetchRequest;
import io.highwater.broker.protocol.message.OffsetForLeaderEpochRequest;
import io.highwater.broker.protocol.message.ProduceRequest;
import io.highwater.broker.protocol.message.ReadShareGroupStateRequest;
import io.highwater.broker.protocol.message.ReadShareGroupStateSummaryRequest;
import io.highwater.broker.protocol.message.RemoveRaftVoterRequest;
import io.highwater.broker.protocol.message.RemoveRaftVoterResponse;
import io.highwater.broker.protocol.message.RenewDelegationTokenRequest;
import io.highwater.broker.protocol.message.SaslAuthenticateRequest;
import io.highwater.broker.protocol.message.SaslHandshakeRequest;
import io.highwater.broker.protocol.message.ShareAcknowledgeRequest;
import io.highwater.broker.protocol.message.ShareFetchRequest;
import io.highwater.broker.protocol.message.ShareGroupDescribeRequest;
import io.highwater.broker.protocol.message.ShareGroupHeartbeatRequest;
import io.highwater.broker.protocol.message.SyncGroupRequest;
import io.highwater.broker.protocol.message.SyncGroupResponse;
import io.highwater.broker.protocol.message.TxnOffsetCommitRequest;
import io.highwater.broker.protocol.message.UnregisterBrokerRequest;
import io.highwater.broker.protocol.message.UnregisterBrokerResponse;
import io.highwater.broker.protocol.message.UpdateFeaturesRequest;
import io.highwater.broker.protocol.message.UpdateFeaturesResponse;
import io.highwater.broker.protocol.message.UpdateRaftVoterRequest;
import io.highwater.broker.protocol.message.UpdateRaftVoterResponse;
import io.highwater.broker.protocol.message.VoteRequest;
import io.highwater.broker.protocol.message.VoteResponse;
import io.highwater.broker.protocol.message.WriteShareGroupStateRequest;
import io.highwater.broker.protocol.message.WriteTxnMarkersRequest;
import io.highwater.broker.protocol.wire.Message;
import io.highwater.broker.server.api.Call;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The permissions that each API requires at request level. An unlisted request is never served, so a new API cannot be
/// left unprotected by mistake.
record RequestAuthorization(Call call) {
    /// Returns the error response to an unauthorized request, or null if its handler should run.
    @Nullable
    Message refusal(Message request) {
        return switch (request) {
            case ApiVersionsRequest _, SaslHandshakeRequest _, SaslAuthenticateRequest _ -> null;
            // These handlers authorize each topic, group, transactional id or token themselves.
            case ProduceRequest _,
                    FetchRequest _,
                    ListOffsetsRequest _,
                    MetadataRequest _,
                    OffsetForLeaderEpochRequest _,
                    DeleteRecordsRequest _,
                    DescribeProducersRequest _,
                    DescribeTopicPartitionsRequest _,
                    CreateTopicsRequest _,
                    DeleteTopicsRequest _,
                    CreatePartitionsRequest _,
                    DescribeConfigsRequest _,
                    AlterConfigsRequest _,
                    IncrementalAlterConfigsRequest _,
                    FindCoordinatorRequest _,
                    DescribeGroupsRequest _,
                    ConsumerGroupHeartbeatRequest _,
                    ConsumerGroupDescribeRequest _,
                    ShareGroupHeartbeatRequest _,
                    ShareGroupDescribeRequest _,
                    ShareFetchRequest _,
                    ShareAcknowledgeRequest _,
                    DescribeShareGroupOffsetsRequest _,
                    AlterShareGroupOffsetsRequest _,
                    DeleteShareGroupOffsetsRequest _,
                    ListGroupsRequest _,
                    DeleteGroupsRequest _,
                    OffsetCommitRequest _,
                    OffsetFetchRequest _,
                    OffsetDeleteRequest _,
                    TxnOffsetCommitRequest _,
                    AddPartitionsToTxnRequest _,
                    AddOffsetsToTxnRequest _,
                    DescribeTransactionsRequest _,
                    ListTransactionsRequest _,
                    InitProducerIdRequest _,
                    DescribeClusterRequest _,
                    CreateDelegationTokenRequest _,
                    RenewDelegationTokenRequest _,
                    ExpireDelegationTokenRequest _,
                    DescribeDelegationTokenRequest _ -> null;

            case JoinGroupRequest asked -> member(asked.groupId(), new JoinGroupResponse()::errorCode);
            case SyncGroupRequest asked -> member(asked.groupId(), new SyncGroupResponse()::errorCode);
            case HeartbeatRequest asked -> member(asked.groupId(), new HeartbeatResponse()::errorCode);
            case LeaveGroupRequest asked -> member(asked.groupId(), new LeaveGroupResponse()::errorCode);
            case EndTxnRequest asked ->
                call.may(WRITE, TRANSACTIONAL_ID, asked.transactionalId())
                        ? null
                        : new EndTxnResponse().errorCode(call.code(ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED));
            default -> ofAdministrators(request);
        };
    }

    private @Nullable Message ofAdministrators(Message request) {
        return switch (request) {
            // The handler shows a tenant's user only the topics that it may describe.
            case DescribeLogDirsRequest _
            when call.rights().tenant().filter(Tenant::isActive).isPresent() -> null;
            case DescribeLogDirsRequest _ ->
                cluster(DESCRIBE, denial -> new DescribeLogDirsResponse().errorCode(denial.code()));
            case DescribeAclsRequest _ ->
                tenantOrCluster(
                        DESCRIBE,
                        denial -> new DescribeAclsResponse()
                                .errorCode(denial.code())
                                .errorMessage(denial.message()));
            case DescribeQuorumRequest _ ->
                cluster(
                        DESCRIBE,
                        denial -> new DescribeQuorumResponse()
                                .errorCode(denial.code())
                                .errorMessage(denial.message()));
            case ListPartitionReassignmentsRequest asked -> cluster(DESCRIBE, denial -> denial.of(asked));
            case DescribeUserScramCredentialsRequest asked -> cluster(DESCRIBE, denial -> denial.of(asked));
            case ListConfigResourcesRequest _ ->
                tenantOrCluster(DESCRIBE_CONFIGS, denial -> new ListConfigResourcesResponse().errorCode(denial.code()));
            case DescribeClientQuotasRequest _ ->
                cluster(
                        DESCRIBE_CONFIGS,
                        denial -> new DescribeClientQuotasResponse()
                                .errorCode(denial.code())
                                .errorMessage(null)
                                .entries(null));
            case AlterClientQuotasRequest asked -> cluster(ALTER_CONFIGS, denial -> denial.of(asked));
            case CreateAclsRequest asked -> tenantOrCluster(ALTER, denial -> denial.of(asked));
            case DeleteAclsRequest asked -> tenantOrCluster(ALTER, denial -> denial.of(asked));
            case AlterUserScramCredentialsRequest asked -> cluster(ALTER, denial -> denial.of(asked));
            case AlterReplicaLogDirsRequest asked -> cluster(ALTER, denial -> denial.of(asked));
            case ElectLeadersRequest asked -> cluster(ALTER, denial -> denial.of(asked, call.version()));
            case AlterPartitionReassignmentsRequest asked -> cluster(ALTER, denial -> denial.of(asked));
            case UpdateFeaturesRequest _ ->
                cluster(
                        ALTER,
                        denial -> new UpdateFeaturesResponse()
                                .errorCode(denial.code())
                                .errorMessage(denial.message()));
            case UnregisterBrokerRequest _ ->
                cluster(
                        ALTER,
                        denial -> new UnregisterBrokerResponse()
                                .errorCode(denial.code())
                                .errorMessage(denial.message()));
            case AddRaftVoterRequest _ ->
                cluster(
                        ALTER,
                        denial -> new AddRaftVoterResponse()
                                .errorCode(denial.code())
                                .errorMessage(denial.message()));
            case RemoveRaftVoterRequest _ ->
                cluster(
                        ALTER,
                        denial -> new RemoveRaftVoterResponse()
                                .errorCode(denial.code())
                                .errorMessage(denial.message()));
            default -> ofNodes(request);
        };
    }

    private @Nullable Message ofNodes(Message request) {
        return switch (request) {
            // Administrators also use this API, to abort a hanging transaction.
            case WriteTxnMarkersRequest asked ->
                call.rights().has(ALTER) ? null : cluster(CLUSTER_ACTION, denial -> denial.of(asked));
            // These handlers return the authorization error for each partition.
            case InitializeShareGroupStateRequest _,
                    ReadShareGroupStateRequest _,
                    WriteShareGroupStateRequest _,
                    DeleteShareGroupStateRequest _,
                    ReadShareGroupStateSummaryRequest _ -> null;
            case VoteRequest _ -> node(new VoteResponse()::errorCode);
            case BeginQuorumEpochRequest _ -> node(new BeginQuorumEpochResponse()::errorCode);
            case EndQuorumEpochRequest _ -> node(new EndQuorumEpochResponse()::errorCode);
            case FetchSnapshotRequest _ -> node(new FetchSnapshotResponse()::errorCode);
            case UpdateRaftVoterRequest _ -> node(new UpdateRaftVoterResponse()::errorCode);
            case BrokerRegistrationRequest _ -> node(new BrokerRegistrationResponse()::errorCode);
            case BrokerHeartbeatRequest _ -> node(new BrokerHeartbeatResponse()::errorCode);
            case AlterPartitionRequest _ -> node(new AlterPartitionResponse()::errorCode);
            case AssignReplicasToDirsRequest _ -> node(new AssignReplicasToDirsResponse()::errorCode);
            case AllocateProducerIdsRequest _ -> node(new AllocateProducerIdsResponse()::errorCode);
            case EnvelopeRequest _ -> node(new EnvelopeResponse()::errorCode);
            default -> throw new IllegalStateException("no rights are defined for " + call.api());
        };
    }

    private @Nullable Message member(String group, Function<Short, Message> response) {
        return call.may(READ, GROUP, group) ? null : response.apply(call.code(ErrorCode.GROUP_AUTHORIZATION_FAILED));
    }

    private @Nullable Message node(Function<Short, Message> response) {
        return cluster(CLUSTER_ACTION, denial -> response.apply(denial.code()));
    }

    /// Also admits a tenant's administrator, whom the handler restricts to the tenant's resources.
    private @Nullable Message tenantOrCluster(AclOperation operation, Function<AuthorizationErrors, Message> response) {
        return call.rights().isTenantAdmin() ? null : cluster(operation, response);
    }

    private @Nullable Message cluster(AclOperation operation, Function<AuthorizationErrors, Message> response) {
        ErrorCode error = ErrorCode.CLUSTER_AUTHORIZATION_FAILED;
        return call.rights().allow(operation)
                ? null
                : response.apply(new AuthorizationErrors(call.code(error), error.message()));
    }
}
