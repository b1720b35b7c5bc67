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

    /// How many producer ids a broker gets at a time.
    public static final int PRODUCER_ID_BLOCK = 1_000;

    /// Most leaderships that go back to preferred replicas at a time.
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

    /// The first records of a new cluster.
    public List<MetadataRecord> bootstrap() {
        return Stream.concat(Features.ofNewCluster().stream(), firstUsers.stream())
                .toList();
    }

    // ---- topics

    /// CreateTopics: each topic is decided separately, and one refusal does not affect the others.
    ///
    /// @param quota asked for the partitions of each topic that is otherwise fine
    public ControllerResult<CreateTopicsResponse> createTopics(
            MetadataImage image, CreateTopicsRequest request, short version, ControllerMutationQuota quota) {
        return topics.create(image, request, version, quota);
    }

    /// Creates topics without a controller mutation quota.
    public ControllerResult<CreateTopicsResponse> createTopics(
            MetadataImage image, CreateTopicsRequest request, short version) {
        return createTopics(image, request, version, ControllerMutationQuota.UNLIMITED);
    }

    /// DeleteTopics, by name or by id.
    public ControllerResult<DeleteTopicsResponse> deleteTopics(
            MetadataImage image, DeleteTopicsRequest request, short version, ControllerMutationQuota quota) {
        return topics.delete(image, request, version, quota);
    }

    /// Deletes topics without a controller mutation quota.
    public ControllerResult<DeleteTopicsResponse> deleteTopics(
            MetadataImage image, DeleteTopicsRequest request, short version) {
        return deleteTopics(image, request, version, ControllerMutationQuota.UNLIMITED);
    }

    /// CreatePartitions: a topic can only grow.
    public ControllerResult<CreatePartitionsResponse> createPartitions(
            MetadataImage image, CreatePartitionsRequest request, ControllerMutationQuota quota) {
        return topics.grow(image, request, quota);
    }

    /// Adds partitions without a controller mutation quota.
    public ControllerResult<CreatePartitionsResponse> createPartitions(
            MetadataImage image, CreatePartitionsRequest request) {
        return createPartitions(image, request, ControllerMutationQuota.UNLIMITED);
    }

    /// ElectLeaders: back to the preferred replica, or to a replica that may lack records.
    public ControllerResult<ElectLeadersResponse> electLeaders(MetadataImage image, ElectLeadersRequest request) {
        return elections.elect(image, request);
    }

    /// The partitions that an unclean election could give a leader now. It looks at every partition.
    public List<ElectionWait> electionWaits(MetadataImage image) {
        return replicationControl.waits(image);
    }

    /// AlterPartition: a leader asks for other replicas in sync.
    public ControllerResult<AlterPartitionResponse> alterPartition(
            MetadataImage image, AlterPartitionRequest request, short version) {
        var error = brokers.checkEpoch(image, request.brokerId(), request.brokerEpoch());
        return error == ErrorCode.NONE
                ? inSync.alter(image, request, version)
                : new ControllerResult<>(List.of(), new AlterPartitionResponse().errorCode(error.code()));
    }

    /// AlterPartitionReassignments: other replicas for a partition.
    public ControllerResult<AlterPartitionReassignmentsResponse> alterPartitionReassignments(
            MetadataImage image, AlterPartitionReassignmentsRequest request) {
        return reassignments.alter(image, request);
    }

    /// ListPartitionReassignments: which partitions are on their way to other replicas.
    public static ListPartitionReassignmentsResponse listPartitionReassignments(
            MetadataImage image, ListPartitionReassignmentsRequest request) {
        return PartitionReassignments.list(image, request);
    }

    /// UpdateFeatures: the levels that the cluster agrees on.
    public ControllerResult<UpdateFeaturesResponse> updateFeatures(
            MetadataImage image, UpdateFeaturesRequest request, short version) {
        return features.update(image, request, version);
    }

    // ---- configuration

    /// IncrementalAlterConfigs: sets, deletes, appends to and subtracts from single keys.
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

    /// AlterConfigs: replaces everything that is set for a resource.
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

    /// AlterClientQuotas: sets and removes quotas of clients and addresses.
    ///
    /// @param isHost whether a name stands for an address
    public ControllerResult<AlterClientQuotasResponse> alterClientQuotas(
            MetadataImage image, AlterClientQuotasRequest request, Predicate<String> isHost) {
        return ClientQuotaControlManager.alter(image, request, isHost);
    }

    // ---- brokers and producers

    /// BrokerRegistration: a process announces itself. It is fenced until its heartbeats say that it has caught up, or
    /// until [#unfence]. While another process with its id is alive it is refused.
    ///
    /// @param brokerEpoch offset at which the registration will be in the metadata log
    public ControllerResult<BrokerRegistrationResponse> registerBroker(
            MetadataImage image, BrokerRegistrationRequest request, long brokerEpoch) {
        return withFeatures(image, brokers.register(image, request, brokerEpoch));
    }

    /// [#registerBroker] and [#unfence] in one decision, for the broker beside the only controller: there is no
    /// need to find out whether it is alive. If its last process lost nothing, it goes on leading the same
    /// partitions.
    public ControllerResult<BrokerRegistrationResponse> enterBroker(
            MetadataImage image, BrokerRegistrationRequest request, long brokerEpoch) {
        return withFeatures(image, brokers.enter(image, request, brokerEpoch));
    }

    private static <R> ControllerResult<R> withFeatures(MetadataImage image, ControllerResult<R> registered) {
        var records = new ArrayList<>(registered.records());
        records.addAll(Features.missing(image, image.apply(records)));
        return new ControllerResult<>(records, registered.response());
    }

    /// UnregisterBroker: it will not come back.
    public ControllerResult<UnregisterBrokerResponse> unregisterBroker(
            MetadataImage image, UnregisterBrokerRequest request) {
        return brokers.unregister(image, request);
    }

    /// BrokerHeartbeat: a sign of life, and a wish: to be used, to be fenced, to stop. A broker that wants to stop asks
    /// again until `shouldShutDown`: others must lead first.
    public ControllerResult<BrokerHeartbeatResponse> heartbeat(
            MetadataImage image, BrokerHeartbeatRequest request, long nowMs) {
        // If one broker leads what another should lead, one of the two is not beside the controller and sends these.
        balance.look(image, nowMs);
        return brokers.heartbeat(image, request, nowMs);
    }

    /// The broker has caught up: it may be used, and leads again the partitions without a leader.
    public ControllerResult<ErrorCode> unfence(MetadataImage image, int brokerId) {
        return brokers.unfence(image, brokerId);
    }

    /// The disk under these partitions of the broker failed: it does not lead them until it is started anew.
    ///
    /// @param brokerEpoch the registration of the process that says so
    public ControllerResult<ErrorCode> takeOffline(
            MetadataImage image, int brokerId, long brokerEpoch, Collection<TopicPartition> partitions) {
        return brokers.takeOffline(image, brokerId, brokerEpoch, partitions);
    }

    /// AllocateProducerIds: the next block, for this broker only.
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

    /// This node is the active controller from now on: it expects a new sign of life from every broker.
    public void activated(MetadataImage image, long nowMs) {
        sessions.begin(
                image.brokers().values().stream()
                        .filter(broker -> !broker.fenced())
                        .map(BrokerImage::id)
                        .toList(),
                nowMs);
        balance.begin(nowMs);
    }

    /// A connection between this node and a broker broke. The broker is fenced unless it gives a sign of life soon.
    public void disconnected(int brokerId, long nowMs) {
        sessions.disconnected(brokerId, nowMs);
    }

    /// The broker on the active controller's own node needs no heartbeats to be alive.
    public void keep(int brokerId, long nowMs) {
        sessions.keep(brokerId, nowMs);
    }

    /// Fences the brokers that were silent for too long, and from time to time gives leaderships back to preferred
    /// replicas.
    ///
    /// @return the brokers that are fenced now
    public ControllerResult<List<Integer>> onTime(MetadataImage image, long nowMs) {
        var silent = sessions.expired(nowMs).stream()
                .filter(broker -> Optional.ofNullable(image.brokers().get(broker))
                        .map(known -> !known.fenced())
                        .orElse(false))
                .toList();
        var records = new ArrayList<MetadataRecord>();
        if (!silent.isEmpty()) {
            records.addAll(brokers.fence(image, silent));
            // A full disk may refuse these records: then the brokers expire again.
            silent.forEach(broker -> sessions.expect(broker, nowMs));
        }
        if (nowMs >= balance.nextDeadlineMs()) {
            records.addAll(replicationControl.balance(image.apply(records), balance.takeDue(nowMs), MAX_BALANCED));
        }
        return new ControllerResult<>(records, silent);
    }

    /// When [#onTime] is due if no broker gives a sign of life before; [Long#MAX_VALUE] for never.
    public long nextDeadlineMs() {
        return Math.min(balance.nextDeadlineMs(), sessions.nextDeadlineMs().orElse(Long.MAX_VALUE));
    }

    // ---- snapshots

}
