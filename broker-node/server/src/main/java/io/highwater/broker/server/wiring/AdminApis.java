package io.highwater.broker.server.wiring;

import io.highwater.broker.core.controller.Controller;
import io.highwater.broker.core.controller.config.ConfigDescriptions;
import io.highwater.broker.core.controller.result.ControllerResult;
import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.message.AddRaftVoterRequest;
import io.highwater.broker.protocol.message.AlterPartitionReassignmentsRequest;
import io.highwater.broker.protocol.message.ElectLeadersRequest;
import io.highwater.broker.protocol.message.ListConfigResourcesRequest;
import io.highwater.broker.protocol.message.ListPartitionReassignmentsRequest;
import io.highwater.broker.protocol.message.RemoveRaftVoterRequest;
import io.highwater.broker.protocol.message.UnregisterBrokerRequest;
import io.highwater.broker.protocol.message.UpdateFeaturesRequest;
import io.highwater.broker.server.api.Api;
import io.highwater.broker.server.api.DecisionHandler;
import io.highwater.broker.server.api.DiskFullResponses;
import io.highwater.broker.server.api.Handler;
import io.highwater.broker.server.api.ImageHandler;
import io.highwater.broker.server.api.StageHandler;
import io.highwater.broker.server.api.cluster.DescribeProducersHandler;
import io.highwater.broker.server.api.cluster.DescribeQuorumHandler;
import io.highwater.broker.server.api.topic.DescribeTopicPartitionsHandler;
import io.highwater.broker.server.runtime.cluster.MetadataCache;
import io.highwater.broker.server.runtime.controller.QuorumController;
import io.highwater.broker.server.runtime.quorum.QuorumChanges;
import java.util.List;

/// Creates the handlers of the admin APIs, except the topic and configuration APIs that all clients use. Most are one
/// line that names a controller operation or a metadata query.
final class AdminApis {
    private AdminApis() {}

    static List<Handler<?, ?>> handlers(Apis apis, int partitionsPerPage) {
        QuorumController host = apis.host();
        Controller controller = apis.controller();
        MetadataCache metadata = apis.node().metadata();
        var voters = new QuorumChanges(host.quorum());
        return List.of(
                new DecisionHandler<>(
                        Api.of(ApiKey.ELECT_LEADERS, 0, 2, ElectLeadersRequest::read),
                        host,
                        (image, _, request) -> controller.electLeaders(image, request),
                        DiskFullResponses::electLeaders),
                new DecisionHandler<>(
                        Api.of(ApiKey.ALTER_PARTITION_REASSIGNMENTS, 0, 1, AlterPartitionReassignmentsRequest::read),
                        host,
                        (image, _, request) -> controller.alterPartitionReassignments(image, request),
                        DiskFullResponses::alterPartitionReassignments),
                new DecisionHandler<>(
                        Api.of(ApiKey.LIST_PARTITION_REASSIGNMENTS, 0, 0, ListPartitionReassignmentsRequest::read),
                        host,
                        // Served by the controller, so that a client finds the reassignment it has just made.
                        (image, _, request) -> new ControllerResult<>(
                                List.of(), Controller.listPartitionReassignments(image, request)),
                        // Nothing is written, so there is no disk-full response.
                        (_, _) -> {}),
                new DecisionHandler<>(
                        Api.of(ApiKey.UNREGISTER_BROKER, 0, 0, UnregisterBrokerRequest::read),
                        host,
                        (image, _, request) -> controller.unregisterBroker(image, request),
                        DiskFullResponses::unregisterBroker),
                new DecisionHandler<>(
                        Api.of(ApiKey.UPDATE_FEATURES, 0, 2, UpdateFeaturesRequest::read),
                        host,
                        (image, call, request) -> controller.updateFeatures(image, request, call.version()),
                        DiskFullResponses::updateFeatures),
                new ImageHandler<>(
                        Api.of(ApiKey.LIST_CONFIG_RESOURCES, 0, 1, ListConfigResourcesRequest::read),
                        metadata,
                        (image, call, request) -> ConfigDescriptions.list(image, request, call.version())),
                new DescribeTopicPartitionsHandler(metadata, partitionsPerPage),
                new DescribeProducersHandler(apis.node()),
                new DescribeQuorumHandler(host.quorum()),
                new StageHandler<>(Api.of(ApiKey.ADD_RAFT_VOTER, 0, 1, AddRaftVoterRequest::read), true, voters::add),
                new StageHandler<>(
                        Api.of(ApiKey.REMOVE_RAFT_VOTER, 0, 0, RemoveRaftVoterRequest::read), true, voters::remove));
    }
}
