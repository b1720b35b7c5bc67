package io.highwater.broker.server.wiring;

import io.highwater.broker.core.controller.Controller;
import io.highwater.broker.core.controller.access.DelegationTokenControlManager;
import io.highwater.broker.core.controller.config.ConfigDescriptions;
import io.highwater.broker.server.api.Handler;
import io.highwater.broker.server.api.ProduceHandler;
import io.highwater.broker.server.api.cluster.AlterReplicaLogDirsHandler;
import io.highwater.broker.server.api.cluster.DescribeClusterHandler;
import io.highwater.broker.server.api.cluster.DescribeLogDirsHandler;
import io.highwater.broker.server.api.cluster.FindCoordinatorHandler;
import io.highwater.broker.server.api.fetch.FetchHandler;
import io.highwater.broker.server.api.fetch.MetadataLogFetchHandler;
import io.highwater.broker.server.api.group.ConsumerGroupDescribeHandler;
import io.highwater.broker.server.api.group.ConsumerGroupHeartbeatHandler;
import io.highwater.broker.server.api.group.DeleteGroupsHandler;
import io.highwater.broker.server.api.group.DescribeGroupsHandler;
import io.highwater.broker.server.api.group.HeartbeatHandler;
import io.highwater.broker.server.api.group.JoinGroupHandler;
import io.highwater.broker.server.api.group.LeaveGroupHandler;
import io.highwater.broker.server.api.group.ListGroupsHandler;
import io.highwater.broker.server.api.group.OffsetCommitHandler;
import io.highwater.broker.server.api.group.OffsetDeleteHandler;
import io.highwater.broker.server.api.group.OffsetFetchHandler;
import io.highwater.broker.server.api.group.SyncGroupHandler;
import io.highwater.broker.server.api.group.TxnOffsetCommitHandler;
import io.highwater.broker.server.api.offset.DeleteRecordsHandler;
import io.highwater.broker.server.api.offset.ListOffsetsHandler;
import io.highwater.broker.server.api.offset.OffsetForLeaderEpochHandler;
import io.highwater.broker.server.api.quota.AlterClientQuotasHandler;
import io.highwater.broker.server.api.quota.DescribeClientQuotasHandler;
import io.highwater.broker.server.api.security.TokenApis;
import io.highwater.broker.server.api.security.UserApis;
import io.highwater.broker.server.api.share.ShareApis;
import io.highwater.broker.server.api.topic.AlterConfigsHandler;
import io.highwater.broker.server.api.topic.BrokerLoggers;
import io.highwater.broker.server.api.topic.CreatePartitionsHandler;
import io.highwater.broker.server.api.topic.CreateTopicsHandler;
import io.highwater.broker.server.api.topic.DeleteTopicsHandler;
import io.highwater.broker.server.api.topic.DescribeConfigsHandler;
import io.highwater.broker.server.api.topic.IncrementalAlterConfigsHandler;
import io.highwater.broker.server.api.topic.LocalFiles;
import io.highwater.broker.server.api.topic.MetadataHandler;
import io.highwater.broker.server.api.transaction.AddOffsetsToTxnHandler;
import io.highwater.broker.server.api.transaction.AddPartitionsToTxnHandler;
import io.highwater.broker.server.api.transaction.DescribeTransactionsHandler;
import io.highwater.broker.server.api.transaction.EndTxnHandler;
import io.highwater.broker.server.api.transaction.InitProducerIdHandler;
import io.highwater.broker.server.api.transaction.ListTransactionsHandler;
import io.highwater.broker.server.api.transaction.WriteTxnMarkersHandler;
import io.highwater.broker.server.runtime.Node;
import io.highwater.broker.server.runtime.controller.ActiveControllerTasks;
import io.highwater.broker.server.runtime.controller.AutoTopicCreationManager;
import io.highwater.broker.server.runtime.controller.ProducerIdManager;
import io.highwater.broker.server.runtime.controller.QuorumController;
import io.highwater.broker.server.runtime.local.ReplicaAlterLogDirsManager;
import io.highwater.broker.server.runtime.maintenance.CheckpointWriter;
import io.highwater.broker.server.runtime.quorum.RaftRequestHandler;
import io.highwater.broker.server.runtime.shard.Background;
import io.highwater.broker.server.runtime.storage.LogManager;
import io.highwater.broker.server.runtime.transaction.AddPartitionsToTxnManager;
import io.highwater.broker.server.runtime.transaction.TransactionCoordinatorService;
import io.highwater.broker.server.security.sasl.TokenSecret;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/// The handlers' dependencies, and the one place that lists all handlers. The broker adds ApiVersions, because its
/// response is built from the complete list.
public record Apis(
        Node node,
        LogManager storage,
        ReplicaAlterLogDirsManager moves,
        CheckpointWriter checkpoints,
        QuorumController host,
        ActiveControllerTasks controllerTasks,
        Background background,
        Controller controller,
        ConfigDescriptions configs,
        LocalFiles files,
        AutoTopicCreationManager creation,
        ProducerIdManager producerIds,
        TransactionCoordinatorService transactions,
        AddPartitionsToTxnManager addPartitionsManager,
        String clusterId,
        int nodeId,
        List<String> controllerListeners,
        RandomGenerator random) {

    public List<Handler<?, ?>> handlers(FetchHandler.Settings fetching, int partitionsPerPage) {
        var all = new ArrayList<Handler<?, ?>>(dataAndGroups(fetching));
        all.addAll(ofTransactions());
        all.addAll(ShareApis.handlers(node));
        all.addAll(AdminApis.handlers(this, partitionsPerPage));
        all.addAll(InterBrokerApis.handlers(this));
        return all;
    }

    public List<Handler<?, ?>> ofUsers(
            boolean hasAuthorizer, DelegationTokenControlManager tokens, TokenSecret secret) {
        var all = new ArrayList<>(new UserApis(host, node.metadata(), random).handlers(hasAuthorizer));
        all.addAll(new TokenApis(host, node.metadata(), background, tokens, secret).handlers());
        return all;
    }

    RaftRequestHandler quorumAnswers() {
        return new RaftRequestHandler(host.quorum(), clusterId, nodeId);
    }

    private List<Handler<?, ?>> ofTransactions() {
        return List.of(
                new InitProducerIdHandler(producerIds, transactions),
                new AddPartitionsToTxnHandler(transactions, node.metadata()),
                new AddOffsetsToTxnHandler(transactions, node.groups(), creation),
                new TxnOffsetCommitHandler(
                        new OffsetCommitHandler(node.groups(), node.metadata()), node.groups(), addPartitionsManager),
                new EndTxnHandler(transactions),
                new WriteTxnMarkersHandler(transactions.markers()),
                new DescribeTransactionsHandler(transactions),
                new ListTransactionsHandler(transactions, background));
    }

    private List<Handler<?, ?>> dataAndGroups(FetchHandler.Settings fetching) {
        var loggers = new BrokerLoggers(nodeId);
        return List.of(
                new ProduceHandler(node, addPartitionsManager),
                new MetadataLogFetchHandler(new FetchHandler(node, fetching, random), quorumAnswers()),
                new ListOffsetsHandler(node),
                new MetadataHandler(node.metadata(), creation, clusterId, nodeId),
                new OffsetCommitHandler(node.groups(), node.metadata()),
                new OffsetFetchHandler(node.groups(), node.metadata()),
                new FindCoordinatorHandler(node.metadata(), creation, node.groups(), transactions),
                new JoinGroupHandler(node.groups()),
                new HeartbeatHandler(node.groups()),
                new ConsumerGroupHeartbeatHandler(node.groups(), background),
                new ConsumerGroupDescribeHandler(node.groups()),
                new LeaveGroupHandler(node.groups()),
                new SyncGroupHandler(node.groups()),
                new DescribeGroupsHandler(node.groups()),
                new ListGroupsHandler(node.groups()),
                new CreateTopicsHandler(host, controller, node.quotas()),
                new DeleteTopicsHandler(host, controller, node.quotas()),
                new DeleteRecordsHandler(node, background, checkpoints),
                new OffsetForLeaderEpochHandler(node),
                new DescribeConfigsHandler(node.metadata(), configs, loggers),
                new AlterConfigsHandler(host, controller),
                new AlterReplicaLogDirsHandler(node, moves),
                new DescribeLogDirsHandler(node, storage),
                new CreatePartitionsHandler(host, controller, node.quotas()),
                new DeleteGroupsHandler(node.groups()),
                new IncrementalAlterConfigsHandler(host, controller, loggers, files),
                new OffsetDeleteHandler(node.groups(), node.metadata()),
                new DescribeClientQuotasHandler(node.metadata()),
                new AlterClientQuotasHandler(host, controller, background),
                new DescribeClusterHandler(node.metadata(), host.quorum(), controllerListeners, clusterId, nodeId));
    }
}
