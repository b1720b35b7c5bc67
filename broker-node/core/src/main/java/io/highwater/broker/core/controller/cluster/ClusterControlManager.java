package io.highwater.broker.core.controller.cluster;

import io.highwater.broker.core.controller.image.BrokerImage;
import io.highwater.broker.core.controller.image.Features;
import io.highwater.broker.core.controller.image.MetadataImage;
import io.highwater.broker.core.controller.image.MetadataRecord;
import io.highwater.broker.core.controller.partition.ReplicationControlManager;
import io.highwater.broker.core.controller.result.ControllerResult;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.protocol.message.BrokerHeartbeatRequest;
import io.highwater.broker.protocol.message.BrokerHeartbeatResponse;
import io.highwater.broker.protocol.message.BrokerRegistrationRequest;
import io.highwater.broker.protocol.message.BrokerRegistrationResponse;
import io.highwater.broker.protocol.message.UnregisterBrokerRequest;
import io.highwater.broker.protocol.message.UnregisterBrokerResponse;
import io.highwater.broker.protocol.metadata.BrokerRegistrationChangeRecord;
import io.highwater.broker.protocol.metadata.RegisterBrokerRecord;
import io.highwater.broker.protocol.metadata.UnregisterBrokerRecord;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// Registers, fences and unregisters brokers, and handles their heartbeats.
///
/// ```
///              register            caught up
/// (unknown) ──────────▶ fenced ──────────▶ active ──wants to stop──▶ shutting down
///     ▲                  ▲  ▲                │                            │
///     └───unregister─────┘  └timeout, request┴───leads no partition───────┘
/// ```
///
/// Source: KIP-631, KIP-841 (a fenced or stopping broker is never in sync), KIP-966 (unclean shutdown).
public final class ClusterControlManager {
    private static final short REGISTRATION_VERSION = 4;
    private static final short CHANGE_VERSION = 3;
    private static final byte FENCED = 1;
    private static final byte UNFENCED = -1;
    private static final byte SHUTTING_DOWN = 1;

    private final BrokerHeartbeatManager sessions;
    private final ReplicationControlManager replicationControl;

    public ClusterControlManager(BrokerHeartbeatManager sessions, ReplicationControlManager replicationControl) {
        this.sessions = sessions;
        this.replicationControl = replicationControl;
    }

    // ---- registration

    public ControllerResult<BrokerRegistrationResponse> register(
            MetadataImage image, BrokerRegistrationRequest request, long brokerEpoch) {
        return register(image, request, brokerEpoch, true);
    }

    /// Combines [#register] and [#unfence], for the broker on the controller's own node.
    public ControllerResult<BrokerRegistrationResponse> enter(
            MetadataImage image, BrokerRegistrationRequest request, long brokerEpoch) {
        var former = image.brokers().get(request.brokerId());
        if (former != null && isClean(request, former)) {
            return register(image, request, brokerEpoch, false);
        }
        var registered = register(image, request, brokerEpoch);
        if (registered.response().errorCode() != ErrorCode.NONE.code()) {
            return registered;
        }
        var records = new ArrayList<>(registered.records());
        records.addAll(unfence(image.apply(records), request.brokerId()).records());
        return new ControllerResult<>(records, registered.response());
    }

    private ControllerResult<BrokerRegistrationResponse> register(
            MetadataImage image, BrokerRegistrationRequest request, long brokerEpoch, boolean fenced) {
        var known = image.brokers().get(request.brokerId());
        var isSameProcess = known != null && known.incarnationId().equals(request.incarnationId());
        if (!isSameProcess && sessions.isAlive(request.brokerId())) {
            return refused(ErrorCode.DUPLICATE_BROKER_REGISTRATION);
        }
        if (!supportsFeatures(image, request) || !supportsTenants(image, request)) {
            return refused(ErrorCode.UNSUPPORTED_VERSION);
        }
        var record = record(request);
        if (known != null && isSameProcess) {
            // The first response was lost, or the registration has new details: the broker keeps its state.
            record.brokerEpoch(known.epoch()).fenced(known.fenced()).inControlledShutdown(known.inControlledShutdown());
            return new ControllerResult<>(
                    List.of(new MetadataRecord(record, REGISTRATION_VERSION)),
                    new BrokerRegistrationResponse().brokerEpoch(known.epoch()));
        }
        sessions.end(request.brokerId());
        record.brokerEpoch(brokerEpoch).fenced(fenced);
        var records = new ArrayList<MetadataRecord>();
        records.add(new MetadataRecord(record, REGISTRATION_VERSION));
        if (known != null) {
            var registered = image.apply(records);
            records.addAll(
                    fenced ? replace(registered, known, request) : replicationControl.takeOver(registered, known.id()));
        }
        return new ControllerResult<>(records, new BrokerRegistrationResponse().brokerEpoch(brokerEpoch));
    }

    private static ControllerResult<BrokerRegistrationResponse> refused(ErrorCode error) {
        return new ControllerResult<>(List.of(), new BrokerRegistrationResponse().errorCode(error.code()));
    }

    /// Whether the new process has the previous broker epoch and all previous log directories, and therefore every
    /// record that the previous process acknowledged.
    private static boolean isClean(BrokerRegistrationRequest request, BrokerImage former) {
        return request.previousBrokerEpoch() == former.epoch() && hasAllDirectories(request, former);
    }

    private static boolean hasAllDirectories(BrokerRegistrationRequest request, BrokerImage former) {
        return request.logDirs().containsAll(former.logDirs());
    }

    /// Returns the partition changes for a new broker process that replaces a terminated one.
    private List<MetadataRecord> replace(MetadataImage image, BrokerImage former, BrokerRegistrationRequest request) {
        var changes = leave(image, former, request);
        var records = new ArrayList<>(changes);
        records.addAll(replicationControl.directoriesAreBack(image.apply(changes), former.id()));
        return records;
    }

    private List<MetadataRecord> leave(MetadataImage image, BrokerImage former, BrokerRegistrationRequest request) {
        return isClean(request, former)
                ? replicationControl.leave(image, Set.of(former.id()))
                : replicationControl.leaveUncleanly(image, former.id(), hasAllDirectories(request, former));
    }

    private static RegisterBrokerRecord record(BrokerRegistrationRequest request) {
        var record = new RegisterBrokerRecord()
                .brokerId(request.brokerId())
                .incarnationId(request.incarnationId())
                .rack(request.rack())
                .logDirs(request.logDirs());
        request.listeners()
                .forEach(listener -> record.endPoints()
                        .add(new RegisterBrokerRecord.BrokerEndpoint()
                                .name(listener.name())
                                .host(listener.host())
                                .port(listener.port())
                                .securityProtocol(listener.securityProtocol())));
        request.features()
                .forEach(feature -> record.features()
                        .add(new RegisterBrokerRecord.BrokerFeature()
                                .name(feature.name())
                                .minSupportedVersion(feature.minSupportedVersion())
                                .maxSupportedVersion(feature.maxSupportedVersion())));
        return record;
    }

    /// Checks tenant support, without which a broker would treat the tenants' users as cluster-wide users.
    private static boolean supportsTenants(MetadataImage image, BrokerRegistrationRequest request) {
        return image.tenants().active().isEmpty()
                || request.features().stream()
                        .anyMatch(feature -> feature.name().equals(Features.TENANTS));
    }

    /// Whether the broker supports the finalized level of every feature. Features that only Apache Kafka implements
    /// are ignored.
    private static boolean supportsFeatures(MetadataImage image, BrokerRegistrationRequest request) {
        return image.features().entrySet().stream()
                .filter(agreed -> Features.supported().containsKey(agreed.getKey()))
                .allMatch(agreed -> request.features().stream()
                        .filter(feature -> feature.name().equals(agreed.getKey()))
                        .anyMatch(feature -> feature.minSupportedVersion() <= agreed.getValue()
                                && agreed.getValue() <= feature.maxSupportedVersion()));
    }

    public ControllerResult<UnregisterBrokerResponse> unregister(MetadataImage image, UnregisterBrokerRequest request) {
        var broker = image.brokers().get(request.brokerId());
        if (broker == null) {
            return new ControllerResult<>(
                    List.of(),
                    new UnregisterBrokerResponse()
                            .errorCode(ErrorCode.BROKER_ID_NOT_REGISTERED.code())
                            .errorMessage("Broker ID %s is not currently registered. Registered are %s."
                                    .formatted(
                                            request.brokerId(), image.brokers().keySet())));
        }
        sessions.end(broker.id());
        var records = new ArrayList<MetadataRecord>();
        records.add(new MetadataRecord(
                new UnregisterBrokerRecord().brokerId(broker.id()).brokerEpoch(broker.epoch()), (short) 0));
        // A broker that registers with this id later may start with an empty disk.
        records.addAll(replicationControl.leaveUncleanly(image.apply(records), broker.id(), false));
        return new ControllerResult<>(records, new UnregisterBrokerResponse());
    }

    // ---- heartbeats

    public ControllerResult<BrokerHeartbeatResponse> heartbeat(
            MetadataImage image, BrokerHeartbeatRequest request, long nowMs) {
        var error = checkEpoch(image, request.brokerId(), request.brokerEpoch());
        var broker = image.brokers().get(request.brokerId());
        if (error != ErrorCode.NONE || broker == null) {
            return new ControllerResult<>(List.of(), new BrokerHeartbeatResponse().errorCode(error.code()));
        }
        sessions.heard(broker.id(), nowMs);
        var isCaughtUp = request.currentMetadataOffset() >= broker.epoch();
        var response = new BrokerHeartbeatResponse().isCaughtUp(isCaughtUp);
        if (request.wantShutDown()) {
            return shutDown(image, broker, request, response);
        }
        if (request.wantFence()) {
            var records = broker.fenced() ? List.<MetadataRecord>of() : fence(image, List.of(broker.id()));
            return new ControllerResult<>(records, response.isFenced(true));
        }
        var staysFenced = broker.fenced() && !isCaughtUp;
        var records = new ArrayList<>(cordon(broker, request));
        records.addAll(replicationControl.reported(image, request));
        if (broker.fenced() && isCaughtUp) {
            records.addAll(unfence(image.apply(records), broker));
        }
        return new ControllerResult<>(records, response.isFenced(staysFenced));
    }

    /// Returns the record that updates the broker's cordoned log directories, if the heartbeat changes them.
    private static List<MetadataRecord> cordon(BrokerImage broker, BrokerHeartbeatRequest request) {
        var cordoned = request.cordonedLogDirs();
        return cordoned == null || Set.copyOf(cordoned).equals(Set.copyOf(broker.cordoned()))
                ? List.of()
                : List.of(record(change(broker).cordonedLogDirs(cordoned)));
    }

    /// Performs a controlled shutdown. A leader needs two heartbeats, as its leader changes must take effect first.
    private ControllerResult<BrokerHeartbeatResponse> shutDown(
            MetadataImage image, BrokerImage broker, BrokerHeartbeatRequest request, BrokerHeartbeatResponse response) {
        if (broker.isActive() && !request.wantFence() && ReplicationControlManager.leadsAny(image, broker.id())) {
            var records = new ArrayList<MetadataRecord>();
            records.add(record(change(broker).inControlledShutdown(SHUTTING_DOWN)));
            records.addAll(replicationControl.leave(image.apply(records), Set.of(broker.id())));
            return new ControllerResult<>(records, response.isFenced(false));
        }
        sessions.end(broker.id());
        var records = broker.fenced() ? List.<MetadataRecord>of() : fence(image, List.of(broker.id()));
        return new ControllerResult<>(records, response.isFenced(true).shouldShutDown(true));
    }

    public ControllerResult<ErrorCode> unfence(MetadataImage image, int brokerId) {
        var broker = image.brokers().get(brokerId);
        if (broker == null) {
            return new ControllerResult<>(List.of(), ErrorCode.BROKER_ID_NOT_REGISTERED);
        }
        return new ControllerResult<>(broker.fenced() ? unfence(image, broker) : List.of(), ErrorCode.NONE);
    }

    /// Unfences the broker, and elects it for the leaderless partitions of which it has all records.
    private List<MetadataRecord> unfence(MetadataImage image, BrokerImage broker) {
        var records = new ArrayList<MetadataRecord>();
        records.add(record(change(broker).fenced(UNFENCED)));
        records.addAll(replicationControl.fill(image.apply(records)));
        return records;
    }

    /// Returns the records that fence these brokers and move their leaderships to other replicas.
    public List<MetadataRecord> fence(MetadataImage image, Collection<Integer> brokers) {
        var records = new ArrayList<MetadataRecord>();
        for (var id : brokers) {
            var broker = image.brokers().get(id);
            if (broker != null && !broker.fenced()) {
                records.add(record(change(broker).fenced(FENCED)));
            }
        }
        records.addAll(replicationControl.leave(image.apply(records), brokers));
        return records;
    }

    private static BrokerRegistrationChangeRecord change(BrokerImage broker) {
        return new BrokerRegistrationChangeRecord().brokerId(broker.id()).brokerEpoch(broker.epoch());
    }

    private static MetadataRecord record(BrokerRegistrationChangeRecord change) {
        return new MetadataRecord(change, CHANGE_VERSION);
    }

    // ---- disks

    /// Marks replicas as offline. Checks the broker epoch, because an earlier process of the broker may have lost
    /// replicas that the current one has found again.
    public ControllerResult<ErrorCode> takeOffline(
            MetadataImage image, int brokerId, long brokerEpoch, Collection<TopicPartition> partitions) {
        var error = checkEpoch(image, brokerId, brokerEpoch);
        return new ControllerResult<>(
                error == ErrorCode.NONE
                        ? replicationControl.loseDirectories(image, brokerId, new LinkedHashSet<>(partitions))
                        : List.of(),
                error);
    }

    /// Checks that the request comes from the registered process.
    public ErrorCode checkEpoch(MetadataImage image, int brokerId, long brokerEpoch) {
        var broker = image.brokers().get(brokerId);
        if (broker == null) {
            return ErrorCode.BROKER_ID_NOT_REGISTERED;
        }
        return broker.epoch() == brokerEpoch ? ErrorCode.NONE : ErrorCode.STALE_BROKER_EPOCH;
    }
}
