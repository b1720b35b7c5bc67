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
import io.highwater.broker.server.api.Forwarding;
import io.highwater.broker.server.api.Handlers;
import io.highwater.broker.server.api.ListenerRoles;
import io.highwater.broker.server.api.RequestDispatcher;
import io.highwater.broker.server.api.security.GuardedHandler;
import io.highwater.broker.server.api.topic.LocalFiles;
import io.highwater.broker.server.config.BrokerConfig;
import io.highwater.broker.server.gauges.QuorumGauges;
import io.highwater.broker.server.gauges.ShareGauges;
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
import io.highwater.broker.server.runtime.cluster.ClusterMetadata;
import io.highwater.broker.server.runtime.cluster.LiveSettings;
import io.highwater.broker.server.runtime.controller.ControllerDuties;
import io.highwater.broker.server.runtime.controller.ControllerHost;
import io.highwater.broker.server.runtime.controller.LostReplicas;
import io.highwater.broker.server.runtime.controller.Membership;
import io.highwater.broker.server.runtime.controller.MetadataRoom;
import io.highwater.broker.server.runtime.controller.ProducerIds;
import io.highwater.broker.server.runtime.controller.Registration;
import io.highwater.broker.server.runtime.controller.ReplicaDecisions;
import io.highwater.broker.server.runtime.controller.TopicCreation;
import io.highwater.broker.server.runtime.group.Groups;
import io.highwater.broker.server.runtime.local.DirectoryMoves;
import io.highwater.broker.server.runtime.local.LocalPartitions;
import io.highwater.broker.server.runtime.local.PartitionCloser;
import io.highwater.broker.server.runtime.partition.Partitions;
import io.highwater.broker.server.runtime.peer.Peers;
import io.highwater.broker.server.runtime.quorum.Quorum;
import io.highwater.broker.server.runtime.quorum.QuorumStatus;
import io.highwater.broker.server.runtime.quota.ClientQuotas;
import io.highwater.broker.server.runtime.quota.ConnectionRates;
import io.highwater.broker.server.runtime.replication.AlterPartitions;
import io.highwater.broker.server.runtime.replication.ReplicaFetchers;
import io.highwater.broker.server.runtime.replication.ReplicaLagCheck;
import io.highwater.broker.server.runtime.replication.ReplicationSetup;
import io.highwater.broker.server.runtime.replication.ReplicationThrottle;
import io.highwater.broker.server.runtime.shard.Background;
import io.highwater.broker.server.runtime.shard.Shards;
import io.highwater.broker.server.runtime.share.ShareGroups;
import io.highwater.broker.server.runtime.storage.ReportingDisk;
import io.highwater.broker.server.runtime.storage.Storage;
import io.highwater.broker.server.runtime.tier.TieredStorage;
import io.highwater.broker.server.runtime.transaction.Enlistments;
import io.highwater.broker.server.runtime.transaction.Markers;
import io.highwater.broker.server.runtime.transaction.Transactions;
import io.highwater.broker.server.runtime.upkeep.Upkeep;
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

/// A node without its sockets: everything between the bytes of a request and the disk, wired up. [Broker] puts it on
/// event loops and files; a simulation puts it in virtual time on a disk in memory.
///
/// Thread-safety: one thread opens, starts and closes it, and may be blocked by that, so it is none of the shards.
public final class BrokerNode implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(BrokerNode.class);

    private final BrokerConfig config;
    private final NodeSettings settings;
    private final World world;
    private final NodeSecurity security;
    private final MetricRegistry registry;
    private final int nodeId;
    private final Storage storage;
    private final Node node;
    private final ConfigDescriptions configs;
    private final LiveSettings live;
    private final LogMetrics logMetrics;
    private final QuotaMetrics quotaMetrics;
    private Optional<Membership> membership = Optional.empty();
    private Optional<Quorum> quorum = Optional.empty();
    private final CompletableFuture<String> ended = new CompletableFuture<>();
    private final Upkeep upkeep;
    private final ServiceGate gate = new ServiceGate();
    /// What has been started, the newest first; closed in this order.
    private final Deque<AutoCloseable> started = new ArrayDeque<>();

    /// What a node reaches the world through.
    ///
    /// @param shards     the threads, with the time
    /// @param background where it may block
    /// @param store      for tiered storage
    public record World(
            Shards shards,
            Background background,
            Disk disk,
            Peers peers,
            SecureRandom random,
            Optional<ObjectStore> store) {
        /// Without an object store.
        public World(Shards shards, Background background, Disk disk, Peers peers, SecureRandom random) {
            this(shards, background, disk, peers, random, Optional.empty());
        }
    }

    private BrokerNode(
            BrokerConfig config, World world, MetricRegistry registry, Storage storage, NodeSecurity security) {
        this.security = security;
        this.config = config;
        this.settings = new NodeSettings(config);
        this.world = world;
        this.registry = registry;
        this.storage = storage;
        this.nodeId = config.get(Settings.NODE_ID);
        Shards shards = world.shards();
        this.quotaMetrics = new QuotaMetrics(registry);
        var metadata = new ClusterMetadata(config.interBrokerListener());
        this.configs = new ConfigDescriptions(nodeId, config.written());
        this.live = new LiveSettings(metadata, configs);
        Limits limits = settings.limits(registry);
        this.node = new Node(
                shards,
                metadata,
                new Partitions(shards, (int) limits.capacity(Limit.PRODUCERS), limits.usage(Limit.PRODUCERS)),
                new Groups(
                        shards,
                        world.background(),
                        metadata,
                        settings.groups(),
                        settings.consumerGroups(metadata, live),
                        limits.budget(Limit.GROUPS),
                        world.random()),
                new ClientQuotas(metadata, shards, settings.quotas(), quotaMetrics, limits),
                new TopicMetrics(registry, topic -> metadata.partitionCount(topic) > 0),
                config.get(Settings.FETCH_MAX_BYTES),
                limits);
        this.logMetrics = new LogMetrics(registry);
        this.upkeep = new Upkeep(
                nodeId,
                settings.upkeep(live),
                shards,
                world.background(),
                node.partitions(),
                storage,
                metadata,
                world.peers(),
                logMetrics,
                new CompactionMetrics(registry),
                world.random());
        storage.directories().cordon(() -> live.get(Settings.CORDONED_LOG_DIRS));
        storage.directories().ended().thenAccept(ended::complete);
    }

    /// Locks and reads the log directories.
    public static BrokerNode open(BrokerConfig config, World world, MetricRegistry registry) {
        return open(config, world, registry, new NodeSecurity(config, world.disk()));
    }

    /// @param security shared with the sockets; the caller closes it
    static BrokerNode open(BrokerConfig config, World world, MetricRegistry registry, NodeSecurity security) {
        Storage storage = Storage.open(
                new ReportingDisk(world.disk(), registry),
                new JournalSettings(
                        config.get(Settings.JOURNAL_BYTES), world.random().nextLong(), world.background()::inParallel),
                config.logDirs(),
                config.metadataLogDir(),
                config.get(Settings.NODE_ID),
                config.get(Settings.CLUSTER_ID),
                new ClusterBootstrap(config, world.shards(), world.peers(), world.random())::newClusterId,
                world.random());
        var node = new BrokerNode(config, world, registry, storage, security);
        node.started.push(storage);
        return node;
    }

    /// Answers requests as soon as the node is [#start]ed.
    public Dispatcher dispatcher() {
        return gate;
    }

    /// What handlers work with.
    public Node parts() {
        return node;
    }

    public Storage storage() {
        return storage;
    }

    /// How many connections may come at a time from one address.
    ConnectionRates connectionRates() {
        return new ConnectionRates(
                node.metadata(),
                world.background(),
                settings.quotas(),
                quotaMetrics,
                ClientQuotas.meterBudget(node.limits(), node.shards()));
    }

    /// This node's part in the quorum; only after [#start].
    public Quorum quorum() {
        return quorum.orElseThrow();
    }

    /// The value of a setting that may be changed while the node runs.
    <T> T live(Setting<T> setting) {
        return live.get(setting);
    }

    /// Joins the cluster, opens the partitions and returns when clients can use the node.
    ///
    /// @param addresses   where clients are told to connect
    /// @param controllers where other nodes reach the controller of this one
    /// @param open        lets others reach the node: a node of a cluster needs them before it is in service itself
    public void start(List<Registration.Address> addresses, List<Registration.Address> controllers, Runnable open) {
        var bootstrap = new ClusterBootstrap(config, world.shards(), world.peers(), world.random());
        var controller = new Controller(settings.controller(), security.firstUsers(), world.random());
        var registration = new Registration(controller, nodeId, rack(), storage, addresses, world.random());
        ControllerHost host = ControllerHost.open(
                node.shards().first(),
                world.background(),
                storage,
                node.metadata(),
                world.peers(),
                settings.quorum(
                        () -> bootstrap.voters(
                                controllers, storage.directories().metadataId()),
                        controllers),
                world.random());
        storage.begin();
        var room = new MetadataRoom(node.limits());
        host.limit(room);
        node.limits().beforeReading(() -> room.show(node.metadata().image()));
        AutoCloseable metadataLog = host::letGo;
        started.push(metadataLog);
        security.follow(node.metadata());
        host.ended().thenAccept(error -> ended.complete(String.valueOf(error.getMessage())));
        var duties = new ControllerDuties(nodeId, node.shards().first(), host, controller);
        var member = new Membership(
                node.shards().first(),
                host,
                node.metadata(),
                duties,
                registration.request(),
                settings.membership(),
                storage.directories()::cordonedIds);
        membership = Optional.of(member);
        quorum = Optional.of(host.quorum());
        var decisions = new ReplicaDecisions(host, controller);
        var producerIds = new ProducerIds(node.shards().first(), host, controller, nodeId, member::brokerEpoch);
        Transactions transactions = transactions(producerIds);
        var creation = new TopicCreation(
                host,
                controller,
                node.metadata(),
                config.get(Settings.AUTO_CREATE_TOPICS),
                settings.internalTopics(),
                settings::ordinaryTopic);
        serveShareGroups(creation);
        LocalPartitions local =
                local(transactions, replication(registration.request().incarnationId(), member, decisions));
        serve(host, duties, controller, creation, producerIds, transactions, local.moves());
        new QuorumGauges(host, node.metadata()).register(registry);
        new TransactionGauges(node, config.get(Settings.TRANSACTION_MAX_TIMEOUT_MS)).register(registry);
        Optional<TieredStorage> tiers = world.store().map(this::tieredStorage);
        join(host, local, tiers, registration, member, open);
        storage.directories().markRunning(member.brokerEpoch());
        // Only a broker has waited for the metadata.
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
        tiers.ifPresent(TieredStorage::start);
        gate.open();
        security.warnOfUsersThatAreNotThere();
        if (needsNobody(host)) {
            open.run();
        }
    }

    private Transactions transactions(ProducerIds producerIds) {
        return new Transactions(
                settings.transactions(live, node.limits()),
                node.shards(),
                world.background(),
                node.metadata(),
                new Markers(nodeId, node.shards(), node.metadata(), node.partitions(), node.groups(), world.peers()),
                producerIds::next,
                new TransactionMetrics(registry),
                node.limits());
    }

    private void serveShareGroups(TopicCreation creation) {
        var setup = new ShareGroups.Setup(
                nodeId,
                node.shards(),
                world.background(),
                node.metadata(),
                node.partitions(),
                world.peers(),
                creation::ofBroker,
                node.limits());
        node.groups().serve(ShareGroups.of(setup, live, settings.shareStateTopic()));
        registry.families(new ShareGauges(node)::read);
    }

    private TieredStorage tieredStorage(ObjectStore store) {
        var setup = new TieredStorage.Setup(
                node.shards().first(), world.background(), world.disk(), storage.directories(), node.metadata(), live);
        var tiers = new TieredStorage(setup, store, registry);
        started.push(tiers);
        node.partitions().tierWith(tiers::open);
        registry.families(new TierGauges(node)::read);
        return tiers;
    }

    private LocalPartitions local(Transactions transactions, ReplicationSetup replication) {
        return new LocalPartitions(
                nodeId,
                node.shards(),
                world.background(),
                storage,
                node.partitions(),
                node.groups(),
                transactions,
                configs,
                logMetrics,
                node.metadata(),
                replication,
                new ReplicationThrottle(() -> live.get(Settings.DIRECTORY_MOVE_RATE)),
                upkeep::suspect,
                upkeep.checkpoints()::write);
    }

    private ReplicationSetup replication(Uuid incarnationId, Membership member, ReplicaDecisions decisions) {
        return new ReplicationSetup(
                incarnationId,
                config.get(Settings.REPLICA_LAG_TIME_MAX_MS),
                new AlterPartitions(
                        nodeId, node.shards().first(), node.metadata(), member::brokerEpoch, decisions::alterPartition),
                new ReplicaFetchers(
                        settings.replicaFetchers(),
                        node.shards(),
                        world.peers(),
                        new ReplicationThrottle(() -> live.get(Settings.FOLLOWER_THROTTLED_RATE)),
                        node.metadata(),
                        member::brokerEpoch),
                new ReplicationMetrics(registry));
    }

    /// Returns when the node is in service. Alone it needs no other node.
    private void join(
            ControllerHost host,
            LocalPartitions local,
            Optional<TieredStorage> tiers,
            Registration registration,
            Membership member,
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

    private boolean needsNobody(ControllerHost host) {
        return host.isAlone() && config.isBroker();
    }

    /// Waits, but not for a cluster that this node cannot join any more.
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

    /// The voters of the quorum and its leader, as readable text.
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

    /// Lets others lead what this node leads, while it still serves: to be called before [#close], and before the
    /// sockets are closed.
    public void leave() {
        membership.ifPresent(Membership::close);
    }

    private @Nullable String rack() {
        String rack = config.get(Settings.BROKER_RACK);
        return rack.isEmpty() ? null : rack;
    }

    /// What looks after the logs and the replicas, from now on.
    private void maintain(ControllerHost host, Membership member) {
        var closer = new PartitionCloser(
                node.shards(),
                world.background(),
                storage,
                node.partitions(),
                node.metadata().offline());
        started.push(new RunningNode(host, closer, storage, member::brokerEpoch));
        started.push(upkeep);
        var lagCheck = new ReplicaLagCheck(
                node.shards().first(),
                node.metadata(),
                node.partitions(),
                config.get(Settings.REPLICA_LAG_TIME_MAX_MS));
        started.push(lagCheck);
        upkeep.start();
        lagCheck.start();
    }

    private void serve(
            ControllerHost host,
            ControllerDuties duties,
            Controller controller,
            TopicCreation creation,
            ProducerIds producerIds,
            Transactions transactions,
            DirectoryMoves moves) {
        gate.hearNodes(dispatcher(new Apis(
                node,
                storage,
                moves,
                upkeep.checkpoints(),
                host,
                duties,
                world.background(),
                controller,
                configs,
                new LocalFiles(
                        nodeId,
                        storage.directories().dataPaths(),
                        node.metadata(),
                        world.background(),
                        security::problem),
                creation,
                producerIds,
                transactions,
                new Enlistments(nodeId, transactions, node.metadata(), world.peers()),
                storage.directories().clusterId(),
                nodeId,
                config.get(Settings.CONTROLLER_LISTENER_NAMES),
                world.random())));
    }

    /// Begins to compact, on threads of its own: a simulation, which is one thread, does without.
    void compact() {
        upkeep.compact();
    }

    /// Completes with the reason when the node cannot go on: its metadata directory or all log directories failed, or
    /// the cluster wants nothing to do with it.
    public CompletionStage<String> ended() {
        return ended.minimalCompletionStage();
    }

    /// Makes logs durable and closes them. Nothing may be dispatched any more.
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
                settings.tokens(world.random()),
                new TokenSecret(config.get(Settings.TOKEN_SECRET))));
        if (config.isSecured()) {
            handlers.replaceAll(handler -> new GuardedHandler<>(handler));
        }
        table[0] = new Handlers(handlers);
        return new RequestDispatcher(
                table[0],
                apiVersions,
                new RequestMetrics(registry),
                apis.node().quotas(),
                new Forwarding(apis.host()),
                authorizer,
                new ListenerRoles(apis.controllerListeners()),
                node.limits());
    }
}
