package io.highwater.broker.server.wiring;

import io.highwater.broker.core.controller.access.DelegationTokenControlManager;
import io.highwater.broker.core.controller.config.ControllerSettings;
import io.highwater.broker.core.controller.image.InternalTopics;
import io.highwater.broker.core.group.GroupSettings;
import io.highwater.broker.core.group.assignor.Assignor;
import io.highwater.broker.core.group.consumer.ConsumerSettings;
import io.highwater.broker.core.raft.RaftSettings;
import io.highwater.broker.core.raft.VoterSet;
import io.highwater.broker.core.transaction.TransactionSettings;
import io.highwater.broker.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.highwater.broker.server.api.fetch.FetchHandler;
import io.highwater.broker.server.config.BrokerConfig;
import io.highwater.broker.server.limit.Limit;
import io.highwater.broker.server.limit.Limits;
import io.highwater.broker.server.metrics.MetricRegistry;
import io.highwater.broker.server.runtime.cluster.DynamicBrokerConfig;
import io.highwater.broker.server.runtime.cluster.MetadataCache;
import io.highwater.broker.server.runtime.controller.BrokerLifecycleManager;
import io.highwater.broker.server.runtime.controller.QuorumSetup;
import io.highwater.broker.server.runtime.controller.Registration;
import io.highwater.broker.server.runtime.group.ConsumerGroups;
import io.highwater.broker.server.runtime.maintenance.CompactionSetup;
import io.highwater.broker.server.runtime.maintenance.LogMaintenance;
import io.highwater.broker.server.runtime.peer.Peer;
import io.highwater.broker.server.runtime.quota.QuotaSettings;
import io.highwater.broker.server.runtime.replication.ReplicaFetcherManager;
import io.highwater.broker.server.runtime.replication.ReplicationThrottle;
import io.highwater.broker.server.runtime.transaction.TransactionSetup;
import io.highwater.broker.settings.Setting;
import io.highwater.broker.settings.Settings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/// Converts the broker configuration into the settings of each component.
public record NodeSettings(BrokerConfig config) {
    public ControllerSettings controller() {
        return new ControllerSettings(
                config.get(Settings.NUM_PARTITIONS),
                (short) config.leastDefaultReplicas(),
                config.get(Settings.DELETE_TOPICS),
                config.written(),
                config.get(Settings.BROKER_SESSION_TIMEOUT_MS),
                ControllerSettings.DEFAULTS.disconnectGraceMs(),
                config.get(Settings.AUTO_LEADER_REBALANCE)
                        ? TimeUnit.SECONDS.toMillis(config.get(Settings.LEADER_IMBALANCE_CHECK_SECONDS))
                        : 0,
                maxReplicas());
    }

    private int maxReplicas() {
        int configured = config.get(Settings.MAX_REPLICAS_PER_BROKER);
        return configured > 0 ? configured : MachineLimits.replicas();
    }

    /// Returns the limit of idempotent producers that this node's partitions track in total.
    private long maxProducers() {
        int configured = config.get(Settings.MAX_PRODUCERS_PER_BROKER);
        return configured > 0 ? configured : MachineLimits.producers();
    }

    /// @param configured the voters, used only until the metadata log contains a voter set
    /// @param controllers the endpoints of this node's controller
    public QuorumSetup quorum(
            Supplier<VoterSet> configured, List<Registration.Address> controllers, MetadataCache metadata) {
        var raft = new RaftSettings(
                config.get(Settings.QUORUM_ELECTION_TIMEOUT_MS),
                config.get(Settings.QUORUM_ELECTION_BACKOFF_MS),
                config.get(Settings.QUORUM_FETCH_TIMEOUT_MS),
                Math.min(RaftSettings.DEFAULT.fetchMaxWaitMs(), config.get(Settings.QUORUM_FETCH_TIMEOUT_MS) / 3),
                config.get(Settings.QUORUM_RETRY_BACKOFF_MS),
                RaftSettings.DEFAULT.disconnectGraceMs());
        int nodeId = config.get(Settings.NODE_ID);
        // The voter list comes last, so that its address for this node takes precedence.
        List<Peer> addresses = Stream.concat(
                        controllers.stream().limit(1).map(self -> new Peer(nodeId, self.host(), self.port())),
                        config.voters().stream().map(voter -> new Peer(voter.id(), voter.host(), voter.port())))
                .toList();
        return new QuorumSetup(
                nodeId,
                configured,
                addresses,
                () -> contacts(addresses, metadata),
                raft,
                config.get(Settings.METADATA_BYTES_BETWEEN_SNAPSHOTS));
    }

    /// Returns the nodes to query for the quorum. Brokers qualify only if there is no controller listener.
    private List<Peer> contacts(List<Peer> voters, MetadataCache metadata) {
        var contacts = new ArrayList<>(voters);
        config.bootstrapServers().forEach(server -> contacts.add(new Peer(-1, server.host(), server.port())));
        if (config.get(Settings.CONTROLLER_LISTENER_NAMES).isEmpty()) {
            contacts.addAll(metadata.lastKnownPeers());
        }
        return contacts;
    }

    public BrokerLifecycleManager.Settings membership() {
        return new BrokerLifecycleManager.Settings(
                config.get(Settings.BROKER_HEARTBEAT_INTERVAL_MS), config.get(Settings.BROKER_SESSION_TIMEOUT_MS));
    }

    public GroupSettings groups() {
        return new GroupSettings(
                config.get(Settings.GROUP_MIN_SESSION_TIMEOUT_MS),
                config.get(Settings.GROUP_MAX_SESSION_TIMEOUT_MS),
                config.get(Settings.GROUP_INITIAL_REBALANCE_DELAY_MS),
                config.get(Settings.GROUP_MAX_SIZE),
                GroupSettings.DEFAULTS.newMemberJoinTimeoutMs(),
                config.get(Settings.OFFSET_METADATA_MAX_BYTES),
                config.get(Settings.OFFSETS_RETENTION_MINUTES) * 60_000L,
                config.get(Settings.OFFSETS_RETENTION_CHECK_MS));
    }

    public ConsumerGroups consumerGroups(MetadataCache metadata, DynamicBrokerConfig live) {
        var fixed = new ConsumerSettings(
                config.get(Settings.CONSUMER_SESSION_TIMEOUT_MS.ofBroker()),
                config.get(Settings.CONSUMER_HEARTBEAT_INTERVAL_MS.ofBroker()),
                config.get(Settings.CONSUMER_ASSIGNMENT_INTERVAL_MS.ofBroker()),
                config.get(Settings.CONSUMER_MAX_SIZE),
                config.get(Settings.CONSUMER_REGEX_REFRESH_MS),
                config.consumerAssignors().stream()
                        .map(name -> Assignor.valueOf(name.toUpperCase(Locale.ROOT)))
                        .toList(),
                ConsumerSettings.MigrationPolicy.valueOf(
                        config.get(Settings.CONSUMER_MIGRATION_POLICY).toUpperCase(Locale.ROOT)));
        return new ConsumerGroups(
                metadata, live, fixed, config.get(Settings.GROUP_PROTOCOLS).contains("consumer"));
    }

    public Limits limits(MetadataCache metadata, MetricRegistry registry) {
        var capacities = new HashMap<>(Map.of(
                Limit.CONNECTIONS, MachineLimits.connections(),
                Limit.PENDING_LOGINS, MachineLimits.pendingLogins(),
                Limit.PRODUCERS, maxProducers(),
                Limit.TOKENS, DelegationTokenControlManager.MAX_BYTES,
                Limit.LARGE_REQUESTS, config.get(Settings.QUEUED_MAX_REQUEST_BYTES),
                Limit.GROUPS, config.get(Settings.GROUPS_MAX_BYTES),
                Limit.TRANSACTIONAL_IDS, config.get(Settings.TRANSACTIONS_MAX_BYTES),
                Limit.OPEN_TRANSACTIONS, config.get(Settings.TRANSACTIONS_MAX_BYTES)));
        capacities.values().removeIf(capacity -> capacity <= 0);
        return new Limits(
                Runtime.getRuntime().maxMemory(),
                capacities,
                () -> metadata.lastKnown().tenants(),
                registry);
    }

    /// Describes an auto-created topic. Settings that this node lacks are left to the controller (KIP-1211).
    public CreatableTopic ordinaryTopic(String name) {
        return new CreatableTopic()
                .name(name)
                .numPartitions(writtenOrDefault(Settings.NUM_PARTITIONS))
                .replicationFactor((short) writtenOrDefault(Settings.DEFAULT_REPLICATION_FACTOR));
    }

    private int writtenOrDefault(Setting<Integer> setting) {
        return config.written(setting.name()).isPresent() ? config.get(setting) : -1;
    }

    public TransactionSetup transactions(DynamicBrokerConfig live, Limits limits) {
        long maxBytes = limits.capacity(Limit.TRANSACTIONAL_IDS);
        return new TransactionSetup(
                config.get(Settings.TRANSACTION_MAX_TIMEOUT_MS),
                // The limit is divided among all the cluster's coordinators, because one node may host them all.
                new TransactionSettings(
                        config.get(Settings.TRANSACTIONAL_ID_EXPIRATION_MS),
                        maxBytes / config.get(Settings.TRANSACTIONS_PARTITIONS)),
                config.get(Settings.TRANSACTION_TIMEOUT_CHECK_MS),
                config.get(Settings.TRANSACTIONAL_ID_EXPIRATION_CHECK_MS),
                config.get(Settings.TRANSACTION_END_WAIT_MS),
                () -> live.get(Settings.TRANSACTION_VERIFICATION));
    }

    public List<CreatableTopic> internalTopics() {
        return List.of(
                InternalTopics.consumerOffsets(
                        config.get(Settings.OFFSETS_PARTITIONS),
                        config.get(Settings.OFFSETS_REPLICATION_FACTOR).shortValue(),
                        config.get(Settings.OFFSETS_SEGMENT_BYTES)),
                InternalTopics.transactionState(
                        config.get(Settings.TRANSACTIONS_PARTITIONS),
                        config.get(Settings.TRANSACTIONS_REPLICATION_FACTOR).shortValue(),
                        config.get(Settings.TRANSACTIONS_MIN_ISR),
                        config.get(Settings.TRANSACTIONS_SEGMENT_BYTES)),
                shareStateTopic());
    }

    public CreatableTopic shareStateTopic() {
        return InternalTopics.shareGroupState(
                config.get(Settings.SHARE_STATE_PARTITIONS),
                config.get(Settings.SHARE_STATE_REPLICATION_FACTOR).shortValue(),
                config.get(Settings.SHARE_STATE_MIN_ISR),
                config.get(Settings.SHARE_STATE_SEGMENT_BYTES));
    }

    public DelegationTokenControlManager tokens(RandomGenerator random) {
        return new DelegationTokenControlManager(
                config.get(Settings.TOKEN_MAX_LIFETIME_MS), config.get(Settings.TOKEN_EXPIRY_MS), random);
    }

    public QuotaSettings quotas() {
        return QuotaSettings.of(
                config.get(Settings.QUOTA_WINDOWS),
                config.get(Settings.QUOTA_WINDOW_SECONDS),
                config.get(Settings.CONTROLLER_QUOTA_WINDOWS),
                config.get(Settings.CONTROLLER_QUOTA_WINDOW_SECONDS));
    }

    public FetchHandler.Settings fetching(DynamicBrokerConfig live) {
        return new FetchHandler.Settings(
                config.get(Settings.NODE_ID),
                config.get(Settings.FETCH_SESSION_SLOTS),
                config.get(Settings.REPLICA_SELECTOR_CLASS).endsWith(".RackAwareReplicaSelector"),
                new ReplicationThrottle(() -> live.get(Settings.LEADER_THROTTLED_RATE)));
    }

    public ReplicaFetcherManager.Settings replicaFetchers() {
        return new ReplicaFetcherManager.Settings(
                config.get(Settings.NODE_ID),
                config.get(Settings.REPLICA_FETCH_WAIT_MAX_MS),
                config.get(Settings.REPLICA_FETCH_MAX_BYTES),
                config.get(Settings.REPLICA_FETCH_RESPONSE_MAX_BYTES),
                config.get(Settings.REPLICA_FETCH_BACKOFF_MS));
    }

    public LogMaintenance.Settings upkeep(DynamicBrokerConfig live) {
        return new LogMaintenance.Settings(
                config.get(Settings.LOG_RETENTION_CHECK_INTERVAL_MS),
                config.get(Settings.PRODUCER_ID_EXPIRATION_CHECK_MS),
                () -> live.get(Settings.PRODUCER_ID_EXPIRATION_MS),
                () -> compaction(live),
                config.get(Settings.SCRUB_BYTES_PER_SECOND),
                config.get(Settings.SCRUB_INTERVAL_MS));
    }

    /// Returns the log cleaner's current settings, which may change at runtime.
    private static CompactionSetup compaction(DynamicBrokerConfig live) {
        return new CompactionSetup(
                live.get(Settings.CLEANER_THREADS),
                live.get(Settings.CLEANER_IO_MAX_BYTES),
                live.get(Settings.CLEANER_DEDUPE_BUFFER_SIZE),
                live.get(Settings.CLEANER_IO_BUFFER_SIZE),
                live.get(Settings.CLEANER_BACKOFF_MS));
    }
}
