package io.highwater.broker.core.controller;

import io.highwater.broker.core.controller.cluster.BrokerHeartbeatManager;
import io.highwater.broker.core.controller.cluster.ClusterControlManager;
import io.highwater.broker.core.controller.cluster.FeatureControlManager;
import io.highwater.broker.core.controller.config.ConfigurationControlManager;
import io.highwater.broker.core.controller.config.ControllerSettings;
import io.highwater.broker.core.controller.config.ElectionConfig;
import io.highwater.broker.core.controller.image.BrokerImage;
import io.highwater.broker.core.controller.image.ConfigResource;
import io.highwater.broker.core.controller.image.Features;
import io.highwater.broker.core.controller.image.MetadataImage;
import io.highwater.broker.core.controller.image.MetadataRecord;
import io.highwater.broker.core.controller.partition.ElectionWait;
import io.highwater.broker.core.controller.partition.IsrControlManager;
import io.highwater.broker.core.controller.partition.LeaderElections;
import io.highwater.broker.core.controller.partition.LeaderRebalanceSchedule;
import io.highwater.broker.core.controller.partition.PartitionReassignments;
import io.highwater.broker.core.controller.partition.ReplicationControlManager;
import io.highwater.broker.core.controller.quota.ClientQuotaControlManager;
import io.highwater.broker.core.controller.result.ControllerResult;
import io.highwater.broker.core.controller.topic.ControllerMutationQuota;
import io.highwater.broker.core.controller.topic.TopicControlManager;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.protocol.message.AllocateProducerIdsRequest;
import io.highwater.broker.protocol.message.AllocateProducerIdsResponse;
import io.highwater.broker.protocol.message.AlterClientQuotasRequest;
import io.highwater.broker.protocol.message.AlterClientQuotasResponse;
import io.highwater.broker.protocol.message.AlterConfigsRequest;
import io.highwater.broker.protocol.message.AlterConfigsResponse;
import io.highwater.broker.protocol.message.AlterPartitionReassignmentsRequest;
import io.highwater.broker.protocol.message.AlterPartitionReassignmentsResponse;
import io.highwater.broker.protocol.message.AlterPartitionRequest;
import io.highwater.broker.protocol.message.AlterPartitionResponse;
import io.highwater.broker.protocol.message.BrokerHeartbeatRequest;
import io.highwater.broker.protocol.message.BrokerHeartbeatResponse;
import io.highwater.broker.protocol.message.BrokerRegistrationRequest;
import io.highwater.broker.protocol.message.BrokerRegistrationResponse;
import io.highwater.broker.protocol.message.CreatePartitionsRequest;
import io.highwater.broker.protocol.message.CreatePartitionsResponse;
import io.highwater.broker.protocol.message.CreateTopicsRequest;
import io.highwater.broker.protocol.message.CreateTopicsResponse;
import io.highwater.broker.protocol.message.DeleteTopicsRequest;
import io.highwater.broker.protocol.message.DeleteTopicsResponse;
import io.highwater.broker.protocol.message.ElectLeadersRequest;
import io.highwater.broker.protocol.message.ElectLeadersResponse;
import io.highwater.broker.protocol.message.IncrementalAlterConfigsRequest;
import io.highwater.broker.protocol.message.IncrementalAlterConfigsResponse;
import io.highwater.broker.protocol.message.ListPartitionReassignmentsRequest;
import io.highwater.broker.protocol.message.ListPartitionReassignmentsResponse;
import io.highwater.broker.protocol.message.UnregisterBrokerRequest;
import io.highwater.broker.protocol.message.UnregisterBrokerResponse;
import io.highwater.broker.protocol.message.UpdateFeaturesRequest;
import io.highwater.broker.protocol.message.UpdateFeaturesResponse;
import io.highwater.broker.protocol.metadata.ConfigRecord;
import io.highwater.broker.protocol.metadata.ProducerIdsRecord;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The controller's state machine: turns a metadata image and a request into metadata records and a response. The image
/// must include the records of all earlier decisions. The caller appends the records of one decision as one batch,
/// applies them to the image, and only then responds.
///
/// All cluster state is in the image. This class keeps only deadlines and data from the latest heartbeats. The active
/// controller calls [#activated] first, passes in heartbeats and disconnects, and calls [#onTime] at [#nextDeadlineMs].
/// Times are milliseconds of any monotonic clock.
///
/// Thread-safety: none; owned by the controller's shard.
public final class Controller {

    /// The number of producer ids in each block that is allocated to a broker.
    public static final int PRODUCER_ID_BLOCK = 1_000;

    /// The maximum number of leaderships that one rebalance moves back to preferred replicas.
    private static final int MAX_BALANCED = 1_000;

    private final TopicControlManager topics;
    private final LeaderElections elections;
    private final PartitionReassignments reassignments;
    private final IsrControlManager inSync;
    private final FeatureControlManager features = new FeatureControlManager();

    private final ClusterControlManager brokers;
    private final BrokerHeartbeatManager sessions;
    private final ControllerSettings settings;
    private final RandomGenerator random;
    private final ReplicationControlManager replicationControl;
    private final List<MetadataRecord> firstUsers;
    private final LeaderRebalanceSchedule balance;

    /// Creates a controller for a cluster without initial users.
    public Controller(ControllerSettings settings, RandomGenerator random) {
        this(settings, List.of(), random);
    }

    /// @param firstUsers the credentials that a new cluster begins with
    /// @param random     source of topic ids and of the choice of brokers
    public Controller(ControllerSettings settings, List<MetadataRecord> firstUsers, RandomGenerator random) {
        this.firstUsers = List.copyOf(firstUsers);
        this.topics = new TopicControlManager(settings, random);
        this.settings = settings;
        this.random = random;
        this.replicationControl = new ReplicationControlManager(settings.staticBrokerConfig());
        this.elections = new LeaderElections(replicationControl);
        this.reassignments = new PartitionReassignments(replicationControl);
        this.inSync = new IsrControlManager(replicationControl);
        this.sessions = new BrokerHeartbeatManager(settings.sessionTimeoutMs(), settings.disconnectGraceMs());
        this.brokers = new ClusterControlManager(sessions, replicationControl);
        this.balance = new LeaderRebalanceSchedule(settings.balanceIntervalMs(), settings.balancesPromptly());
    }

    /// Returns the initial metadata records of a new cluster.
    public List<MetadataRecord> bootstrap() {
        return Stream.concat(Features.ofNewCluster().stream(), firstUsers.stream())
                .toList();
    }

    // ---- topics

    /// Handles CreateTopics. Each topic is accepted or rejected independently of the others.
    ///
    /// @param quota charged with the partitions of each topic that passes all other checks
    public ControllerResult<CreateTopicsResponse> createTopics(
            MetadataImage image, CreateTopicsRequest request, short version, ControllerMutationQuota quota) {
        return topics.create(image, request, version, quota);
    }

    /// Creates topics without a controller mutation quota.
    public ControllerResult<CreateTopicsResponse> createTopics(
            MetadataImage image, CreateTopicsRequest request, short version) {
        return createTopics(image, request, version, ControllerMutationQuota.UNLIMITED);
    }

    /// Handles DeleteTopics, by topic name or id.
    public ControllerResult<DeleteTopicsResponse> deleteTopics(
            MetadataImage image, DeleteTopicsRequest request, short version, ControllerMutationQuota quota) {
        return topics.delete(image, request, version, quota);
    }

    /// Deletes topics without a controller mutation quota.
    public ControllerResult<DeleteTopicsResponse> deleteTopics(
            MetadataImage image, DeleteTopicsRequest request, short version) {
        return deleteTopics(image, request, version, ControllerMutationQuota.UNLIMITED);
    }

    /// Handles CreatePartitions. The partition count can only increase.
    public ControllerResult<CreatePartitionsResponse> createPartitions(
            MetadataImage image, CreatePartitionsRequest request, ControllerMutationQuota quota) {
        return topics.grow(image, request, quota);
    }

    /// Adds partitions without a controller mutation quota.
    public ControllerResult<CreatePartitionsResponse> createPartitions(
            MetadataImage image, CreatePartitionsRequest request) {
        return createPartitions(image, request, ControllerMutationQuota.UNLIMITED);
    }

    /// Handles ElectLeaders, for preferred and unclean elections.
    public ControllerResult<ElectLeadersResponse> electLeaders(MetadataImage image, ElectLeadersRequest request) {
        return elections.elect(image, request);
    }

    /// Returns the partitions for which an unclean election could elect a leader now. Scans all partitions.
    public List<ElectionWait> electionWaits(MetadataImage image) {
        return replicationControl.waits(image);
    }

    /// Handles AlterPartition, with which a leader requests an ISR change.
    public ControllerResult<AlterPartitionResponse> alterPartition(
            MetadataImage image, AlterPartitionRequest request, short version) {
        var error = brokers.checkEpoch(image, request.brokerId(), request.brokerEpoch());
        return error == ErrorCode.NONE
                ? inSync.alter(image, request, version)
                : new ControllerResult<>(List.of(), new AlterPartitionResponse().errorCode(error.code()));
    }

    public ControllerResult<AlterPartitionReassignmentsResponse> alterPartitionReassignments(
            MetadataImage image, AlterPartitionReassignmentsRequest request) {
        return reassignments.alter(image, request);
    }

    public static ListPartitionReassignmentsResponse listPartitionReassignments(
            MetadataImage image, ListPartitionReassignmentsRequest request) {
        return PartitionReassignments.list(image, request);
    }

    public ControllerResult<UpdateFeaturesResponse> updateFeatures(
            MetadataImage image, UpdateFeaturesRequest request, short version) {
        return features.update(image, request, version);
    }

    // ---- configuration

    /// Handles IncrementalAlterConfigs, which sets, deletes, appends to or subtracts from individual keys.
    public ControllerResult<IncrementalAlterConfigsResponse> incrementalAlterConfigs(
            MetadataImage image, IncrementalAlterConfigsRequest request) {
        return incrementalAlterConfigs(image, Set.of(), request);
    }

    /// Handles IncrementalAlterConfigs, also for controller-only nodes.
    ///
    /// @param voters the node ids of the quorum's voters
    public ControllerResult<IncrementalAlterConfigsResponse> incrementalAlterConfigs(
            MetadataImage image, Set<Integer> voters, IncrementalAlterConfigsRequest request) {
        return withElections(image, new ConfigurationControlManager(voters, settings, random).alter(image, request));
    }

    /// Handles AlterConfigs, which replaces the whole configuration of a resource.
    public ControllerResult<AlterConfigsResponse> alterConfigs(MetadataImage image, AlterConfigsRequest request) {
        return alterConfigs(image, Set.of(), request);
    }

    /// Handles AlterConfigs, also for controller-only nodes.
    public ControllerResult<AlterConfigsResponse> alterConfigs(
            MetadataImage image, Set<Integer> voters, AlterConfigsRequest request) {
        return withElections(image, new ConfigurationControlManager(voters, settings, random).replace(image, request));
    }

    /// Adds the partition changes that follow from a new `min.insync.replicas` or `unclean.leader.election.enable`
    /// to the same batch, because these configs determine which replicas are eligible to lead.
    private <R> ControllerResult<R> withElections(MetadataImage image, ControllerResult<R> changed) {
        var resources = changed.records().stream()
                .map(MetadataRecord::message)
                .filter(ConfigRecord.class::isInstance)
                .map(ConfigRecord.class::cast)
                .filter(config -> ElectionConfig.KEYS.contains(config.name()))
                .map(config -> new ConfigResource(ConfigResource.Type.of(config.resourceType()), config.resourceName()))
                .collect(Collectors.toSet());
        if (resources.isEmpty()) {
            return changed;
        }
        var records = new ArrayList<>(changed.records());
        records.addAll(replicationControl.review(
                image.apply(records),
                topic -> resources.contains(ConfigResource.allBrokers())
                        || resources.contains(ConfigResource.topic(topic.name()))));
        return new ControllerResult<>(records, changed.response());
    }

    // ---- quotas

    /// Handles AlterClientQuotas, which sets and removes quotas of clients and IP addresses.
    ///
    /// @param isHost tests whether a host name resolves to an address
    public ControllerResult<AlterClientQuotasResponse> alterClientQuotas(
            MetadataImage image, AlterClientQuotasRequest request, Predicate<String> isHost) {
        return ClientQuotaControlManager.alter(image, request, isHost);
    }

    // ---- brokers and producers

    /// Handles BrokerRegistration. The broker stays fenced until a heartbeat reports that it has caught up, or
    /// until [#unfence]. The registration is rejected while another process with the same broker id is alive.
    ///
    /// @param brokerEpoch the offset that the registration will have in the metadata log
    public ControllerResult<BrokerRegistrationResponse> registerBroker(
            MetadataImage image, BrokerRegistrationRequest request, long brokerEpoch) {
        return withFeatures(image, brokers.register(image, request, brokerEpoch));
    }

    /// Combines [#registerBroker] and [#unfence] for the broker on the only controller's node, which needs no
    /// liveness check. If its previous process lost no records, the broker keeps its leaderships.
    public ControllerResult<BrokerRegistrationResponse> enterBroker(
            MetadataImage image, BrokerRegistrationRequest request, long brokerEpoch) {
        return withFeatures(image, brokers.enter(image, request, brokerEpoch));
    }

    private static <R> ControllerResult<R> withFeatures(MetadataImage image, ControllerResult<R> registered) {
        var records = new ArrayList<>(registered.records());
        records.addAll(Features.missing(image, image.apply(records)));
        return new ControllerResult<>(records, registered.response());
    }

    /// Handles UnregisterBroker, which removes a broker permanently.
    public ControllerResult<UnregisterBrokerResponse> unregisterBroker(
            MetadataImage image, UnregisterBrokerRequest request) {
        return brokers.unregister(image, request);
    }

    /// Handles BrokerHeartbeat, which extends the session and requests unfencing, fencing or a controlled shutdown.
    /// A broker that shuts down repeats it until `shouldShutDown` is set, because its leaderships must move first.
    public ControllerResult<BrokerHeartbeatResponse> heartbeat(
            MetadataImage image, BrokerHeartbeatRequest request, long nowMs) {
        // A leader imbalance involves two brokers, so at least one is on another node and sends heartbeats.
        balance.look(image, nowMs);
        return brokers.heartbeat(image, request, nowMs);
    }

    /// Unfences a broker that has caught up, and elects it for the leaderless partitions that it may lead.
    public ControllerResult<ErrorCode> unfence(MetadataImage image, int brokerId) {
        return brokers.unfence(image, brokerId);
    }

    /// Marks the broker's replicas as offline after a disk failure. It cannot lead them until it restarts.
    ///
    /// @param brokerEpoch the broker epoch of the reporting process
    public ControllerResult<ErrorCode> takeOffline(
            MetadataImage image, int brokerId, long brokerEpoch, Collection<TopicPartition> partitions) {
        return brokers.takeOffline(image, brokerId, brokerEpoch, partitions);
    }

    /// Handles AllocateProducerIds: reserves the next block of producer ids for the broker.
    public ControllerResult<AllocateProducerIdsResponse> allocateProducerIds(
            MetadataImage image, AllocateProducerIdsRequest request) {
        var error = brokers.checkEpoch(image, request.brokerId(), request.brokerEpoch());
        if (error != ErrorCode.NONE) {
            return new ControllerResult<>(List.of(), new AllocateProducerIdsResponse().errorCode(error.code()));
        }
        var first = image.nextProducerId();
        var record = new ProducerIdsRecord()
                .brokerId(request.brokerId())
                .brokerEpoch(request.brokerEpoch())
                .nextProducerId(first + PRODUCER_ID_BLOCK);
        var response = new AllocateProducerIdsResponse().producerIdStart(first).producerIdLen(PRODUCER_ID_BLOCK);
        return new ControllerResult<>(List.of(new MetadataRecord(record, (short) 0)), response);
    }

    // ---- time

    /// Called when this node becomes the active controller. Starts a new session for each unfenced broker.
    public void activated(MetadataImage image, long nowMs) {
        sessions.begin(
                image.brokers().values().stream()
                        .filter(broker -> !broker.fenced())
                        .map(BrokerImage::id)
                        .toList(),
                nowMs);
        balance.begin(nowMs);
    }

    /// Records a lost connection to a broker, which is fenced unless a heartbeat arrives soon.
    public void disconnected(int brokerId, long nowMs) {
        sessions.disconnected(brokerId, nowMs);
    }

    /// Extends the session of the broker on the active controller's own node, without a heartbeat.
    public void keep(int brokerId, long nowMs) {
        sessions.keep(brokerId, nowMs);
    }

    /// Fences the brokers whose sessions have expired, and runs the preferred leader elections that are due.
    ///
    /// @return the newly fenced brokers
    public ControllerResult<List<Integer>> onTime(MetadataImage image, long nowMs) {
        var silent = sessions.expired(nowMs).stream()
                .filter(broker -> Optional.ofNullable(image.brokers().get(broker))
                        .map(known -> !known.fenced())
                        .orElse(false))
                .toList();
        var records = new ArrayList<MetadataRecord>();
        if (!silent.isEmpty()) {
            records.addAll(brokers.fence(image, silent));
            // If a full disk rejects these records, the sessions expire again.
            silent.forEach(broker -> sessions.expect(broker, nowMs));
        }
        if (nowMs >= balance.nextDeadlineMs()) {
            records.addAll(replicationControl.balance(image.apply(records), balance.takeDue(nowMs), MAX_BALANCED));
        }
        return new ControllerResult<>(records, silent);
    }

    /// Returns when [#onTime] is due unless a heartbeat arrives first, or [Long#MAX_VALUE] for never.
    public long nextDeadlineMs() {
        return Math.min(balance.nextDeadlineMs(), sessions.nextDeadlineMs().orElse(Long.MAX_VALUE));
    }
}
