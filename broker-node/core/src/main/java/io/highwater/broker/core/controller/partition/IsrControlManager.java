package io.highwater.broker.core.controller.partition;

import io.highwater.broker.core.controller.image.MetadataImage;
import io.highwater.broker.core.controller.image.MetadataRecord;
import io.highwater.broker.core.controller.image.PartitionImage;
import io.highwater.broker.core.controller.result.ControllerResult;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.protocol.message.AlterPartitionRequest;
import io.highwater.broker.protocol.message.AlterPartitionRequest.BrokerState;
import io.highwater.broker.protocol.message.AlterPartitionResponse;
import io.highwater.broker.protocol.metadata.PartitionChangeRecord;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;

/// Handles AlterPartition, with which a leader changes the ISR. The request must have the current leader epoch, the
/// current partition epoch, and the current epoch of every broker that it adds.
///
/// Source: KIP-497, KIP-704, KIP-841 (no broker that is fenced or shutting down), KIP-903 (broker epochs).
public final class IsrControlManager {
    private static final short WITH_EPOCHS = 3;
    private static final long ANY_EPOCH = -1;

    private final ReplicationControlManager replicationControl;

    public IsrControlManager(ReplicationControlManager replicationControl) {
        this.replicationControl = replicationControl;
    }

    public ControllerResult<AlterPartitionResponse> alter(
            MetadataImage image, AlterPartitionRequest request, short version) {
        var response = new AlterPartitionResponse();
        var records = new ArrayList<MetadataRecord>();
        for (var wanted : request.topics()) {
            var answers = new AlterPartitionResponse.TopicData().topicId(wanted.topicId());
            for (var partition : wanted.partitions()) {
                answers.partitions()
                        .add(alter(image, request.brokerId(), wanted.topicId(), partition, version, records));
            }
            response.topics().add(answers);
        }
        return new ControllerResult<>(records, response);
    }

    private AlterPartitionResponse.PartitionData alter(
            MetadataImage image,
            int brokerId,
            Uuid topicId,
            AlterPartitionRequest.PartitionData wanted,
            short version,
            List<MetadataRecord> records) {
        var topic = image.topic(topicId);
        if (topic.isEmpty()) {
            return refused(wanted, ErrorCode.UNKNOWN_TOPIC_ID);
        }
        var found = topic.get().partition(wanted.partitionIndex());
        if (found.isEmpty()) {
            return refused(wanted, ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
        }
        var partition = found.get();
        var isr = version < WITH_EPOCHS
                ? wanted.newIsr().stream()
                        .map(id -> new BrokerState().brokerId(id).brokerEpoch(ANY_EPOCH))
                        .toList()
                : wanted.newIsrWithEpochs();
        var error = check(image, brokerId, partition, wanted, isr);
        if (error != ErrorCode.NONE) {
            return refused(wanted, error);
        }
        var change = replicationControl
                .change(image, topic.get(), partition)
                .isr(isr.stream().map(BrokerState::brokerId).toList());
        if (wanted.leaderRecoveryState() == PartitionImage.RECOVERED) {
            change.recovered();
        }
        // A leader may propose the current ISR. The new partition epoch then invalidates an earlier, delayed request.
        var record = change.decideAnew();
        records.add(record);
        var after = partition.with((PartitionChangeRecord) record.message());
        // The change may have completed a reassignment that removes the leader.
        return after.leader() == brokerId ? accepted(after) : refused(wanted, ErrorCode.NEW_LEADER_ELECTED);
    }

    private static ErrorCode check(
            MetadataImage image,
            int brokerId,
            PartitionImage partition,
            AlterPartitionRequest.PartitionData wanted,
            List<BrokerState> isr) {
        if (wanted.leaderEpoch() > partition.leaderEpoch() || wanted.partitionEpoch() > partition.partitionEpoch()) {
            return ErrorCode.NOT_CONTROLLER;
        }
        if (wanted.leaderEpoch() < partition.leaderEpoch()) {
            return ErrorCode.FENCED_LEADER_EPOCH;
        }
        if (brokerId != partition.leader()) {
            return ErrorCode.INVALID_REQUEST;
        }
        if (wanted.partitionEpoch() < partition.partitionEpoch()) {
            return ErrorCode.INVALID_UPDATE_VERSION;
        }
        return checkReplicas(image, partition, wanted, isr);
    }

    private static ErrorCode checkReplicas(
            MetadataImage image,
            PartitionImage partition,
            AlterPartitionRequest.PartitionData wanted,
            List<BrokerState> isr) {
        var ids = new HashSet<>(isr.stream().map(BrokerState::brokerId).toList());
        var isRecovering = wanted.leaderRecoveryState() == PartitionImage.RECOVERING;
        if (ids.size() != isr.size()
                || !partition.replicas().containsAll(ids)
                || !ids.contains(partition.leader())
                || (isRecovering && (ids.size() > 1 || !partition.isRecovering()))) {
            return ErrorCode.INVALID_REQUEST;
        }
        return isr.stream().allMatch(replica -> isEligible(image, replica) && !partition.isLost(replica.brokerId()))
                ? ErrorCode.NONE
                : ErrorCode.INELIGIBLE_REPLICA;
    }

    private static boolean isEligible(MetadataImage image, BrokerState replica) {
        var broker = image.brokers().get(replica.brokerId());
        return broker != null
                && broker.isActive()
                && (replica.brokerEpoch() == ANY_EPOCH || replica.brokerEpoch() == broker.epoch());
    }

    private static AlterPartitionResponse.PartitionData accepted(PartitionImage partition) {
        return new AlterPartitionResponse.PartitionData()
                .partitionIndex(partition.partition())
                .leaderId(partition.leader())
                .leaderEpoch(partition.leaderEpoch())
                .isr(partition.isr())
                .leaderRecoveryState(partition.isRecovering() ? PartitionImage.RECOVERING : PartitionImage.RECOVERED)
                .partitionEpoch(partition.partitionEpoch());
    }

    private static AlterPartitionResponse.PartitionData refused(
            AlterPartitionRequest.PartitionData wanted, ErrorCode error) {
        return new AlterPartitionResponse.PartitionData()
                .partitionIndex(wanted.partitionIndex())
                .errorCode(error.code());
    }
}
