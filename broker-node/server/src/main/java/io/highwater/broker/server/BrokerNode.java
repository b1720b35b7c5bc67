package io.highwater.broker.server;

import io.highwater.broker.core.controller.Controller;
import io.highwater.broker.core.controller.config.ConfigDescriptions;
import io.highwater.broker.core.controller.image.MetadataImage;
import io.highwater.broker.log.journal.JournalSettings;
import io.highwater.broker.log.store.Disk;
import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.server.api.ApiVersionsHandler;
import io.highwater.broker.server.api.Dispatcher;
import io.highwater.broker.server.api.EnvelopeHandler;
import io.highwater.broker.server.api.ForwardingManager;
import io.highwater.broker.server.api.Handlers;
import io.highwater.broker.server.api.ListenerRoles;
import io.highwater.broker.server.api.RequestDispatcher;
import io.highwater.broker.server.api.security.AuthorizingHandler;
import io.highwater.broker.server.api.tenant.TenantHandler;
import io.highwater.broker.server.api.topic.LocalFiles;
import io.highwater.broker.server.config.BrokerConfig;
import io.highwater.broker.server.gauges.DiskGauges;
import io.highwater.broker.server.gauges.QuorumGauges;
import io.highwater.broker.server.gauges.ShareGauges;
import io.highwater.broker.server.gauges.TenantGauges;
import io.highwater.broker.server.gauges.TierGauges;
import io.highwater.broker.server.gauges.TransactionGauges;
import io.highwater.broker.server.limit.Limit;
import io.highwater.broker.server.limit.Limits;
import io.highwater.broker.server.metrics.CompactionMetrics;
import io.highwater.broker.server.metrics.LogMetrics;
import io.highwater.broker.server.metrics.MetricRegistry;
import io.highwater.broker.server.metrics.QuotaMetrics;
import io.highwater.broker.server.metrics.ReplicationMetrics;
import io.highwater.broker.server.metrics.RequestMetrics;
import io.highwater.broker.server.metrics.TopicMetrics;
import io.highwater.broker.server.metrics.TransactionMetrics;
import io.highwater.broker.server.runtime.Node;
import io.highwater.broker.server.runtime.RunningNode;
import io.highwater.broker.server.runtime.cluster.DynamicBrokerConfig;
import io.highwater.broker.server.runtime.cluster.MetadataCache;
import io.highwater.broker.server.runtime.controller.ActiveControllerTasks;
import io.highwater.broker.server.runtime.controller.AutoTopicCreationManager;
import io.highwater.broker.server.runtime.controller.BrokerLifecycleManager;
import io.highwater.broker.server.runtime.controller.LostReplicas;
import io.highwater.broker.server.runtime.controller.MetadataLimits;
import io.highwater.broker.server.runtime.controller.ProducerIdManager;
import io.highwater.broker.server.runtime.controller.QuorumController;
import io.highwater.broker.server.runtime.controller.Registration;
import io.highwater.broker.server.runtime.controller.ReplicaDecisions;
import io.highwater.broker.server.runtime.group.GroupCoordinatorService;
import io.highwater.broker.server.runtime.local.PartitionCloser;
import io.highwater.broker.server.runtime.local.ReplicaAlterLogDirsManager;
import io.highwater.broker.server.runtime.local.ReplicaManager;
import io.highwater.broker.server.runtime.maintenance.DiskSpaceMonitor;
import io.highwater.broker.server.runtime.maintenance.LogMaintenance;
import io.highwater.broker.server.runtime.partition.Partitions;
import io.highwater.broker.server.runtime.partition.TenantStorage;
import io.highwater.broker.server.runtime.peer.Peers;
import io.highwater.broker.server.runtime.quorum.Quorum;
import io.highwater.broker.server.runtime.quorum.QuorumStatus;
import io.highwater.broker.server.runtime.quota.ClientQuotaManager;
import io.highwater.broker.server.runtime.quota.ConnectionRates;
import io.highwater.broker.server.runtime.replication.AlterPartitionManager;
import io.highwater.broker.server.runtime.replication.ReplicaFetcherManager;
import io.highwater.broker.server.runtime.replication.ReplicaLagCheck;
import io.highwater.broker.server.runtime.replication.ReplicationSetup;
import io.highwater.broker.server.runtime.replication.ReplicationThrottle;
import io.highwater.broker.server.runtime.shard.Background;
import io.highwater.broker.server.runtime.shard.Shards;
import io.highwater.broker.server.runtime.share.ShareGroups;
import io.highwater.broker.server.runtime.storage.LogManager;
import io.highwater.broker.server.runtime.storage.ReportingDisk;
import io.highwater.broker.server.runtime.tier.RemoteLogManager;
import io.highwater.broker.server.runtime.transaction.AddPartitionsToTxnManager;
import io.highwater.broker.server.runtime.transaction.TransactionCoordinatorService;
import io.highwater.broker.server.runtime.transaction.TransactionMarkerChannel;
import io.highwater.broker.server.security.Authorizer;
import io.highwater.broker.server.security.sasl.TokenSecret;
import io.highwater.broker.server.store.ObjectStore;
import io.highwater.broker.server.wiring.Apis;
import io.highwater.broker.server.wiring.ClusterBootstrap;
import io.highwater.broker.server.wiring.NodeSecurity;
import io.highwater.broker.server.wiring.NodeSettings;
import io.highwater.broker.server.wiring.ServiceGate;
import io.highwater.broker.settings.Setting;
import io.highwater.broker.settings.Settings;
import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A node without its sockets: all components between request bytes and the disk. [Broker] runs it on event loops and
/// files; the simulation runs it in virtual time on an in-memory disk.
///
/// Thread-safety: one thread opens, starts and closes it. These calls block, so that thread must not be a shard.
public final class BrokerNode implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(BrokerNode.class);

    private final BrokerConfig config;
    private final NodeSettings settings;
    private final Environment environment;
    private final NodeSecurity security;
    private final MetricRegistry registry;
    private final int nodeId;
    private final LogManager storage;
    private final Node node;
    private final ConfigDescriptions configs;
    private final DynamicBrokerConfig live;
    private final LogMetrics logMetrics;
    private final QuotaMetrics quotaMetrics;
    private final TenantStorage tenantStorage;
    private Optional<BrokerLifecycleManager> membership = Optional.empty();
    private Optional<Quorum> quorum = Optional.empty();
    private final CompletableFuture<String> ended = new CompletableFuture<>();
    private final LogMaintenance logMaintenance;
    private final ServiceGate gate = new ServiceGate();
    /// The started components, newest first, which is the order of closing.
    private final Deque<AutoCloseable> started = new ArrayDeque<>();

    /// The node's access to threads, time, disk and network.
    ///
    /// @param shards the event loop threads and their clock
    /// @param background the executor for blocking work
    /// @param store the object store for tiered storage
    public record Environment(
            Shards shards,
            Background background,
            Disk disk,
            Peers peers,
            SecureRandom random,
            Optional<ObjectStore> store) {}

    private BrokerNode(
            BrokerConfig config,
            Environment environment,
            MetricRegistry registry,
            LogManager storage,
            NodeSecurity security) {
        this.security = security;
        this.config = config;
        this.settings = new NodeSettings(config);
        this.environment = environment;
        this.registry = registry;
        this.storage = storage;
        this.nodeId = config.get(Settings.NODE_ID);
        Shards shards = environment.shards();
        this.quotaMetrics = new QuotaMetrics(registry);
        var metadata = new MetadataCache(config.interBrokerListener());
        this.configs = new ConfigDescriptions(nodeId, config.written());
        this.live = new DynamicBrokerConfig(metadata, configs);
        Limits limits = settings.limits(metadata, registry);
        this.node = new Node(
                shards,
                metadata,
                new Partitions(
                        shards,
                        (int) limits.capacity(Limit.PRODUCERS),
                        limits.usage(Limit.PRODUCERS),
                        topic -> metadata.tenantOwning(topic).orElse(topic)),
                new GroupCoordinatorService(
                        shards,
                        environment.background(),
                        metadata,
                        settings.groups(),
                        settings.consumerGroups(metadata, live),
                        limits.budget(Limit.GROUPS),
                        environment.random()),
                new ClientQuotaManager(metadata, shards, settings.quotas(), quotaMetrics, limits),
                new TopicMetrics(registry, topic -> metadata.partitionCount(topic) > 0),
                config.get(Settings.FETCH_MAX_BYTES),
                limits);
        this.tenantStorage = new TenantStorage(() -> metadata.image().tenants());
        node.partitions().limitWith(tenantStorage);
        this.logMetrics = new LogMetrics(registry);
        this.logMaintenance = new LogMaintenance(
                nodeId,
                settings.upkeep(live),
                shards,
                environment.background(),
                node.partitions(),
                storage,
                metadata,
                environment.peers(),
                logMetrics,
                new CompactionMetrics(registry),
                environment.random());
        storage.directories().cordon(() -> live.get(Settings.CORDONED_LOG_DIRS));
        storage.directories().ended().thenAccept(ended::complete);
    }

    /// Locks and reads the log directories.
    public static BrokerNode open(BrokerConfig config, Environment environment, MetricRegistry registry) {
        return open(config, environment, registry, new NodeSecurity(config, environment.disk()));
    }

    /// @param security the security state shared with the socket server; the caller closes it
    static BrokerNode open(
            BrokerConfig config, Environment environment, MetricRegistry registry, NodeSecurity security) {
        LogManager storage = LogManager.open(
                new ReportingDisk(environment.disk(), registry),
                new JournalSettings(
                        config.get(Settings.JOURNAL_BYTES),
                        environment.random().nextLong(),
                        environment.background()::inParallel),
                config.get(Settings.DISK_RESERVE_BYTES),
                config.logDirs(),
                config.metadataLogDir(),
                config.get(Settings.NODE_ID),
                config.get(Settings.CLUSTER_ID),
                new ClusterBootstrap(config, environment.shards(), environment.peers(), environment.random())
                        ::newClusterId,
                environment.random());
        var node = new BrokerNode(config, environment, registry, storage, security);
        node.started.push(storage);
        return node;
    }

    /// Returns the request dispatcher, which rejects client requests until [#start] has put the node in service.
    public Dispatcher dispatcher() {
        return gate;
    }

    /// Returns the components that request handlers use.
    public Node parts() {
        return node;
    }

    public LogManager storage() {
        return storage;
    }

    /// Creates the limiter for each IP address's connection rate.
    ConnectionRates connectionRates() {
        return new ConnectionRates(
                node.metadata(),
                environment.background(),
                settings.quotas(),
                quotaMetrics,
                ClientQuotaManager.meterBudget(node.limits(), node.shards()));
    }

    /// Returns this node's view of the metadata quorum. Available only after [#start].
    public Quorum quorum() {
        return quorum.orElseThrow();
    }

    /// Returns the current value of a dynamic setting.
    <T> T live(Setting<T> setting) {
        return live.get(setting);
    }

    /// Joins the cluster, opens the partitions and returns when clients can use the node.
    ///
    /// @param addresses the advertised listeners
    /// @param controllers the endpoints of this node's controller
    /// @param open starts accepting connections; a cluster node needs its peers before it is in service
    public void start(List<Registration.Address> addresses, List<Registration.Address> controllers, Runnable open) {
        var bootstrap = new ClusterBootstrap(config, environment.shards(), environment.peers(), environment.random());
        var controller = new Controller(settings.controller(), security.firstUsers(), environment.random());
        var registration = new Registration(controller, nodeId, rack(), storage, addresses, environment.random());
        QuorumController host = QuorumController.open(
                node.shards().first(),
                environment.background(),
                storage,
                node.metadata(),
                environment.peers(),
                settings.quorum(
                        () -> bootstrap.voters(
                                controllers,
                                storage.directories().metadataId(),
                                node.metadata().lastKnownPeers()),
                        controllers,
                        node.metadata()),
                environment.random());
        storage.begin();
        var room = new MetadataLimits(node.limits());
        host.limit(room);
        node.limits().beforeReading(() -> room.show(node.metadata().image()));
        AutoCloseable metadataLog = host::letGo;
        started.push(metadataLog);
        security.follow(node.metadata());
        host.ended().thenAccept(error -> ended.complete(String.valueOf(error.getMessage())));
        var controllerTasks = new ActiveControllerTasks(nodeId, node.shards().first(), host, controller);
        var member = new BrokerLifecycleManager(
                node.shards().first(),
                host,
                node.metadata(),
                controllerTasks,
                registration.request(),
                settings.membership(),
                storage.directories()::cordonedIds);
        membership = Optional.of(member);
        quorum = Optional.of(host.quorum());
        var decisions = new ReplicaDecisions(host, controller);
        var producerIds = new ProducerIdManager(node.shards().first(), host, controller, nodeId, member::brokerEpoch);
        TransactionCoordinatorService transactions = transactions(producerIds);
        var creation = new AutoTopicCreationManager(
                host,
                controller,
                node.metadata(),
                node.shards().first(),
                config.get(Settings.AUTO_CREATE_TOPICS),
                settings.internalTopics(),
                settings::ordinaryTopic);
        serveShareGroups(creation);
        ReplicaManager local =
                local(transactions, replication(registration.request().incarnationId(), member, decisions));
        serve(host, controllerTasks, controller, creation, producerIds, transactions, local.moves());
        new QuorumGauges(host, node.metadata()).register(registry);
        registry.families(new TenantGauges(node, quotaMetrics, tenantStorage)::read);
        new TransactionGauges(node, config.get(Settings.TRANSACTION_MAX_TIMEOUT_MS)).register(registry);
        Optional<RemoteLogManager> tiers = environment.store().map(this::tieredStorage);
        join(host, local, tiers, registration, member, open);
        storage.directories().markRunning(member.brokerEpoch());
        // A controller-only node has not waited for the metadata, so it cannot identify stray partitions.
        if (config.isBroker()) {
            storage.setStraysAside(id -> node.metadata().isReplica(nodeId, id));
        }
        node.metadata()
                .offline()
                .onLoss(
                        new LostReplicas(
                                node.shards().first(),
                                node.metadata(),
                                nodeId,
                                member::brokerEpoch,
                                decisions::assignReplicas)::tell);
        started.remove(metadataLog);
        maintain(host, member);
        tiers.ifPresent(RemoteLogManager::start);
        gate.open();
        security.warnOfUsersThatAreNotThere();
        if (needsNobody(host)) {
            open.run();
        }
    }

    private TransactionCoordinatorService transactions(ProducerIdManager producerIds) {
        return new TransactionCoordinatorService(
                settings.transactions(live, node.limits()),
                node.shards(),
                environment.background(),
                node.metadata(),
                new TransactionMarkerChannel(
                        nodeId, node.shards(), node.metadata(), node.partitions(), node.groups(), environment.peers()),
                producerIds::next,
                new TransactionMetrics(registry),
                node.limits());
    }

    private void serveShareGroups(AutoTopicCreationManager creation) {
        var setup = new ShareGroups.Setup(
                nodeId,
                node.shards(),
                environment.background(),
                node.metadata(),
                node.partitions(),
                environment.peers(),
                creation::ofBroker,
                node.limits());
        node.groups().serve(ShareGroups.of(setup, live, settings.shareStateTopic()));
        registry.families(new ShareGauges(node)::read);
    }

    private RemoteLogManager tieredStorage(ObjectStore store) {
        var setup = new RemoteLogManager.Setup(
                node.shards().first(), environment.background(), storage.directories(), node.metadata(), live);
        var tiers = new RemoteLogManager(setup, store, registry);
        started.push(tiers);
        node.partitions().tierWith(tiers::open);
        registry.families(new TierGauges(node)::read);
        return tiers;
    }

    private ReplicaManager local(TransactionCoordinatorService transactions, ReplicationSetup replication) {
        return new ReplicaManager(
                nodeId,
                node.shards(),
                environment.background(),
                storage,
                node.partitions(),
                node.groups(),
                transactions,
                configs,
                logMetrics,
                node.metadata(),
                replication,
                new ReplicationThrottle(() -> live.get(Settings.DIRECTORY_MOVE_RATE)),
                logMaintenance::suspect,
                logMaintenance.checkpoints()::write);
    }

    private ReplicationSetup replication(
            Uuid incarnationId, BrokerLifecycleManager member, ReplicaDecisions decisions) {
        return new ReplicationSetup(
                incarnationId,
                config.get(Settings.REPLICA_LAG_TIME_MAX_MS),
                new AlterPartitionManager(
                        nodeId, node.shards().first(), node.metadata(), member::brokerEpoch, decisions::alterPartition),
                new ReplicaFetcherManager(
                        settings.replicaFetchers(),
                        node.shards(),
                        environment.peers(),
                        new ReplicationThrottle(() -> live.get(Settings.FOLLOWER_THROTTLED_RATE)),
                        node.metadata(),
                        member::brokerEpoch),
                new ReplicationMetrics(registry));
    }

    /// Blocks until the node has joined the cluster. A single node registers with its own controller.
    private void join(
            QuorumController host,
            ReplicaManager local,
            Optional<RemoteLogManager> tiers,
            Registration registration,
            BrokerLifecycleManager member,
            Runnable open) {
        Function<MetadataImage, CompletionStage<Void>> partitions = image -> {
            member.followed();
            CompletionStage<Void> followed = local.follow(node.shards().first(), image);
            return tiers.map(store -> followed.thenCompose(_ -> store.follow(image)))
                    .orElse(followed);
        };
        if (needsNobody(host)) {
            CompletionStage<Long> registered = host.firstLeader().thenCompose(_ -> host.register(registration));
            host.start(partitions);
            member.joined(orEnded(registered));
            return;
        }
        open.run();
        host.start(partitions);
        orEnded(host.firstLeader());
        if (config.isBroker()) {
            orEnded(member.join());
        }
    }

    private boolean needsNobody(QuorumController host) {
        return host.isAlone() && config.isBroker();
    }

    /// Waits for a startup step, or throws if the node fails first (see [#ended]).
    private <T> T orEnded(CompletionStage<T> step) {
        var outcome = new CompletableFuture<T>();
        step.whenComplete((value, error) -> {
            if (error == null) {
                outcome.complete(value);
            } else {
                outcome.completeExceptionally(error);
            }
        });
        ended().thenAccept(reason -> outcome.completeExceptionally(new IllegalStateException(reason)));
        return outcome.join();
    }

    /// Describes the quorum's voters and leader in human-readable form.
    String describeQuorum() {
        QuorumStatus status =
                quorum.orElseThrow().status().toCompletableFuture().join();
        String voters =
                status.voters().ids().stream().sorted().map(String::valueOf).collect(Collectors.joining(", "));
        return "node %s, %s; voters: %s; %s"
                .formatted(
                        nodeId,
                        String.join(" and ", config.get(Settings.PROCESS_ROLES)),
                        voters,
                        status.leaderId().isPresent()
                                ? "node %s leads".formatted(status.leaderId().getAsInt())
                                : "there is no leader");
    }

    /// Performs a controlled shutdown: hands leadership to other nodes while still serving requests. Call this
    /// before [#close] and before closing the sockets.
    public void leave() {
        membership.ifPresent(BrokerLifecycleManager::close);
    }

    private @Nullable String rack() {
        String rack = config.get(Settings.BROKER_RACK);
        return rack.isEmpty() ? null : rack;
    }

    /// Starts log maintenance, the disk space monitor and the replica lag check.
    private void maintain(QuorumController host, BrokerLifecycleManager member) {
        var closer = new PartitionCloser(
                node.shards(),
                environment.background(),
                storage,
                node.partitions(),
                node.metadata().offline());
        started.push(new RunningNode(host, closer, storage, member::brokerEpoch));
        started.push(logMaintenance);
        var lagCheck = new ReplicaLagCheck(
                node.shards().first(),
                node.metadata(),
                node.partitions(),
                config.get(Settings.REPLICA_LAG_TIME_MAX_MS));
        started.push(lagCheck);
        var spaceMonitor = new DiskSpaceMonitor(
                node.shards().first(),
                storage.directories(),
                tenantStorage,
                node.partitions(),
                node.metadata().warnings());
        started.push(spaceMonitor);
        registry.families(new DiskGauges(storage.directories(), spaceMonitor)::read);
        logMaintenance.start();
        spaceMonitor.start();
        lagCheck.start();
    }

    private void serve(
            QuorumController host,
            ActiveControllerTasks controllerTasks,
            Controller controller,
            AutoTopicCreationManager creation,
            ProducerIdManager producerIds,
            TransactionCoordinatorService transactions,
            ReplicaAlterLogDirsManager moves) {
        gate.hearNodes(dispatcher(new Apis(
                node,
                storage,
                moves,
                logMaintenance.checkpoints(),
                host,
                controllerTasks,
                environment.background(),
                controller,
                configs,
                new LocalFiles(
                        nodeId,
                        storage.directories().dataPaths(),
                        node.metadata(),
                        environment.background(),
                        security::problem),
                creation,
                producerIds,
                transactions,
                new AddPartitionsToTxnManager(nodeId, transactions, node.metadata(), environment.peers()),
                storage.directories().clusterId(),
                nodeId,
                config.get(Settings.CONTROLLER_LISTENER_NAMES),
                environment.random())));
    }

    /// Starts log compaction on dedicated threads. The single-threaded simulation does not call this.
    void compact() {
        logMaintenance.compact();
    }

    /// Completes with the reason when the node cannot continue: its metadata directory or all log directories
    /// failed, or the cluster rejected it.
    public CompletionStage<String> ended() {
        return ended.minimalCompletionStage();
    }

    /// Flushes and closes the logs. No request may be dispatched afterwards.
    @Override
    public void close() {
        while (!started.isEmpty()) {
            try {
                started.pop().close();
            } catch (Exception e) {
                LOG.atError().setCause(e).log("a part of the broker did not close well");
            }
        }
    }

    private RequestDispatcher dispatcher(Apis apis) {
        var handlers =
                new ArrayList<>(apis.handlers(settings.fetching(live), config.get(Settings.MAX_REQUEST_PARTITIONS)));
        var table = new Handlers[1];
        var apiVersions = new ApiVersionsHandler(
                () -> table[0],
                apis.node().metadata(),
                config.get(Settings.CONTROLLER_LISTENER_NAMES),
                apis.clusterId(),
                apis.nodeId());
        handlers.add(apiVersions);
        handlers.add(new EnvelopeHandler(apis.host(), node.metadata(), gate::passedOn, () -> table[0]));
        Authorizer authorizer = security.authorizer(node.metadata());
        handlers.addAll(apis.ofUsers(
                authorizer.isEnabled(),
                settings.tokens(environment.random()),
                new TokenSecret(config.get(Settings.TOKEN_SECRET))));
        if (config.isSecured()) {
            handlers.replaceAll(handler -> new TenantHandler<>(new AuthorizingHandler<>(handler)));
        }
        table[0] = new Handlers(handlers);
        return new RequestDispatcher(
                table[0],
                apiVersions,
                new RequestMetrics(registry),
                apis.node().quotas(),
                new ForwardingManager(apis.host()),
                authorizer,
                new ListenerRoles(apis.controllerListeners()),
                node.limits());
    }
}
