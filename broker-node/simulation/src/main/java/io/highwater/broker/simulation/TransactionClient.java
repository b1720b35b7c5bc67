package io.highwater.broker.simulation;

import io.highwater.broker.core.transaction.TransactionVersion;
import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.ProducerIdAndEpoch;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.protocol.message.AddOffsetsToTxnRequest;
import io.highwater.broker.protocol.message.AddOffsetsToTxnResponse;
import io.highwater.broker.protocol.message.AddPartitionsToTxnRequest;
import io.highwater.broker.protocol.message.AddPartitionsToTxnResponse;
import io.highwater.broker.protocol.message.EndTxnRequest;
import io.highwater.broker.protocol.message.EndTxnResponse;
import io.highwater.broker.protocol.message.FindCoordinatorRequest;
import io.highwater.broker.protocol.message.FindCoordinatorResponse;
import io.highwater.broker.protocol.message.InitProducerIdRequest;
import io.highwater.broker.protocol.message.InitProducerIdResponse;
import io.highwater.broker.protocol.message.OffsetFetchRequest;
import io.highwater.broker.protocol.message.OffsetFetchResponse;
import io.highwater.broker.protocol.message.ProduceRequest;
import io.highwater.broker.protocol.message.ProduceResponse;
import io.highwater.broker.protocol.message.TxnOffsetCommitRequest;
import io.highwater.broker.protocol.message.TxnOffsetCommitResponse;
import io.highwater.broker.protocol.message.WriteTxnMarkersRequest;
import io.highwater.broker.protocol.message.WriteTxnMarkersResponse;
import io.highwater.broker.protocol.record.Compression;
import io.highwater.broker.protocol.record.RecordBatchBuilder;
import io.highwater.broker.protocol.wire.BufferRecords;
import io.highwater.broker.protocol.wire.Message;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

/// Sends the requests of a transactional producer. Each locates its node, and is retried while its error is retriable.
/// All methods run on a fiber.
final class TransactionClient {
    private static final int TRANSACTION_TIMEOUT_MS = 1_500;
    private static final int REQUEST_TIMEOUT_MS = 1_000;
    private static final long BACKOFF_MS = 30;
    private static final byte GROUP = 0;
    private static final byte TRANSACTION = 1;

    /// The errors that a producer gets after a transaction timeout, or when another producer has fenced it.
    private static final Set<ErrorCode> REFUSALS = EnumSet.of(
            ErrorCode.PRODUCER_FENCED,
            ErrorCode.INVALID_PRODUCER_EPOCH,
            ErrorCode.INVALID_TXN_STATE,
            ErrorCode.INVALID_PRODUCER_ID_MAPPING);

    private final String id;
    private final boolean bumps;
    private final Simulation simulation;
    private final Client client;
    private final Map<Byte, Integer> coordinators = new HashMap<>();
    private final Map<TopicPartition, Integer> sequences = new HashMap<>();
    private final Map<TopicPartition, Topology.Leader> leaders = new HashMap<>();
    private Topology topology;
    private ProducerIdAndEpoch producer = ProducerIdAndEpoch.NONE;

    /// Thrown when the producer must reinitialize.
    static final class RefusedException extends RuntimeException {
        private static final long serialVersionUID = 1;

        RefusedException(String message) {
            super(message, null, false, false);
        }
    }

    /// @param name the client's name, which is also the id of the group whose offsets it commits
    TransactionClient(String name, String id, TransactionVersion version, Simulation simulation) {
        this.id = id;
        this.bumps = version == TransactionVersion.V2;
        this.simulation = simulation;
        this.client = new Client(name, simulation);
        this.topology = new Topology(client, simulation);
    }

    /// Whether each transaction has its own epoch.
    boolean bumps() {
        return bumps;
    }

    void init() {
        var request = new InitProducerIdRequest().transactionalId(id).transactionTimeoutMs(TRANSACTION_TIMEOUT_MS);
        var response = ask(
                this::coordinator,
                ApiKey.INIT_PRODUCER_ID,
                5,
                request,
                InitProducerIdResponse::read,
                InitProducerIdResponse::errorCode);
        become(response.producerId(), response.producerEpoch());
    }

    private void become(long producerId, short epoch) {
        producer = new ProducerIdAndEpoch(producerId, epoch);
        sequences.clear();
    }

    void add(TopicPartition partition) {
        if (bumps) {
            return;
        }
        var request = new AddPartitionsToTxnRequest()
                .v3AndBelowTransactionalId(id)
                .v3AndBelowProducerId(producer.id())
                .v3AndBelowProducerEpoch(producer.epoch())
                .v3AndBelowTopics(List.of(new AddPartitionsToTxnRequest.AddPartitionsToTxnTopic()
                        .name(partition.topic())
                        .partitions(List.of(partition.partition()))));
        ask(
                this::coordinator,
                ApiKey.ADD_PARTITIONS_TO_TXN,
                3,
                request,
                AddPartitionsToTxnResponse::read,
                response -> response.resultsByTopicV3AndBelow()
                        .getFirst()
                        .resultsByPartition()
                        .getFirst()
                        .partitionErrorCode());
    }

    /// Builds a batch now. The returned supplier sends it and returns its offset.
    LongSupplier batch(TopicPartition partition, String value) {
        ByteBuf records = new RecordBatchBuilder(Compression.NONE)
                .producer(producer.id(), producer.epoch(), sequences.merge(partition, 1, Integer::sum) - 1)
                .transactional()
                .append(
                        simulation.wallClockMs(),
                        null,
                        Payloads.of(value, simulation.payloads().anyBytes()))
                .build(ByteBufAllocator.DEFAULT);
        var data = new ProduceRequest.PartitionProduceData()
                .index(partition.partition())
                .records(new BufferRecords(records));
        var request = new ProduceRequest()
                .transactionalId(id)
                .acks((short) -1)
                .timeoutMs(REQUEST_TIMEOUT_MS)
                .topicData(List.of(new ProduceRequest.TopicProduceData()
                        .name(partition.topic())
                        .partitionData(List.of(data))));
        Client.Reading<ProduceResponse.PartitionProduceResponse> reading =
                (in, version) -> ProduceResponse.read(in, version)
                        .responses()
                        .getFirst()
                        .partitionResponses()
                        .getFirst();
        return () -> ask(
                        leader(partition),
                        ApiKey.PRODUCE,
                        bumps ? 12 : 9,
                        request,
                        reading,
                        answer -> answer.errorCode())
                .baseOffset();
    }

    void commitOffset(TopicPartition partition, long offset) {
        if (!bumps) {
            var add = new AddOffsetsToTxnRequest()
                    .transactionalId(id)
                    .producerId(producer.id())
                    .producerEpoch(producer.epoch())
                    .groupId(client.name());
            ask(
                    this::coordinator,
                    ApiKey.ADD_OFFSETS_TO_TXN,
                    3,
                    add,
                    AddOffsetsToTxnResponse::read,
                    AddOffsetsToTxnResponse::errorCode);
        }
        var committed = new TxnOffsetCommitRequest.TxnOffsetCommitRequestPartition()
                .partitionIndex(partition.partition())
                .committedOffset(offset);
        var request = new TxnOffsetCommitRequest()
                .transactionalId(id)
                .producerId(producer.id())
                .producerEpoch(producer.epoch())
                .groupId(client.name())
                .topics(List.of(new TxnOffsetCommitRequest.TxnOffsetCommitRequestTopic()
                        .name(partition.topic())
                        .partitions(List.of(committed))));
        ask(
                this::groupCoordinator,
                ApiKey.TXN_OFFSET_COMMIT,
                bumps ? 5 : 3,
                request,
                TxnOffsetCommitResponse::read,
                response -> response.topics().getFirst().partitions().getFirst().errorCode());
    }

    long stableOffset(TopicPartition partition) {
        coordinators.clear();
        var request = new OffsetFetchRequest()
                .groupId(client.name())
                .requireStable(true)
                .topics(List.of(new OffsetFetchRequest.OffsetFetchRequestTopic()
                        .name(partition.topic())
                        .partitionIndexes(List.of(partition.partition()))));
        Function<OffsetFetchResponse, OffsetFetchResponse.OffsetFetchResponsePartition> only =
                response -> response.topics().getFirst().partitions().getFirst();
        return only.apply(ask(
                        this::groupCoordinator,
                        ApiKey.OFFSET_FETCH,
                        7,
                        request,
                        OffsetFetchResponse::read,
                        response -> response.errorCode() != 0
                                ? response.errorCode()
                                : only.apply(response).errorCode()))
                .committedOffset();
    }

    private EndTxnRequest ending(boolean commits) {
        return new EndTxnRequest()
                .transactionalId(id)
                .producerId(producer.id())
                .producerEpoch(producer.epoch())
                .committed(commits);
    }

    /// Sends one commit request while the coordinator crashes. Random faults rarely hit this moment.
    void commitIntoCrash() {
        int node = coordinator();
        simulation.faults().crashSoon(simulation.node(node));
        client.send(node, ApiKey.END_TXN, bumps ? 5 : 3, ending(true), EndTxnResponse::read, REQUEST_TIMEOUT_MS);
    }

    void end(boolean commits) {
        var response = ask(
                this::coordinator,
                ApiKey.END_TXN,
                bumps ? 5 : 3,
                ending(commits),
                EndTxnResponse::read,
                EndTxnResponse::errorCode);
        if (bumps) {
            become(response.producerId(), response.producerEpoch());
        }
    }

    /// Replays the last transaction's marker, as if the network had delayed a duplicate.
    void repeatMarker(TopicPartition partition, boolean commits) {
        var marker = new WriteTxnMarkersRequest.WritableTxnMarker()
                .producerId(producer.id())
                .producerEpoch(producer.epoch())
                .transactionResult(commits)
                .transactionVersion(TransactionVersion.V2.level())
                .topics(List.of(new WriteTxnMarkersRequest.WritableTxnMarkerTopic()
                        .name(partition.topic())
                        .partitionIndexes(List.of(partition.partition()))));
        ask(
                leader(partition),
                ApiKey.WRITE_TXN_MARKERS,
                2,
                new WriteTxnMarkersRequest().markers(List.of(marker)),
                WriteTxnMarkersResponse::read,
                _ -> ErrorCode.NONE.code());
    }

    /// Supplies the leader, but like Kafka's clients never an earlier one, which lacks what its successor
    /// acknowledged.
    private IntSupplier leader(TopicPartition partition) {
        return () -> leaders.merge(
                        partition,
                        topology.leaderOf(partition),
                        (known, told) -> told.epoch() < known.epoch() ? known : told)
                .node();
    }

    private int coordinator() {
        return find(TRANSACTION, id);
    }

    private int groupCoordinator() {
        return find(GROUP, client.name());
    }

    private int find(byte type, String key) {
        Integer node = coordinators.get(type);
        if (node == null) {
            var request = new FindCoordinatorRequest().keyType(type).key(key);
            node = ask(
                            simulation::anyNode,
                            ApiKey.FIND_COORDINATOR,
                            3,
                            request,
                            FindCoordinatorResponse::read,
                            FindCoordinatorResponse::errorCode)
                    .nodeId();
            coordinators.put(type, node);
        }
        return node;
    }

    private <R> R ask(
            IntSupplier node,
            ApiKey key,
            int version,
            Message request,
            Client.Reading<R> reading,
            Function<R, Short> code) {
        while (true) {
            try {
                R response = client.ask(node.getAsInt(), key, version, request, reading, REQUEST_TIMEOUT_MS);
                ErrorCode error = ErrorCode.of(code.apply(response));
                if (error == ErrorCode.NONE) {
                    return response;
                }
                if (!error.isRetriable()) {
                    String refusal = "%s as %s: %s was refused with %s".formatted(client.name(), producer, key, error);
                    throw REFUSALS.contains(error) ? new RefusedException(refusal) : new Violation(refusal);
                }
            } catch (Client.NoAnswerException _) {
                // The coordinator or leader may have changed; retry.
            }
            coordinators.clear();
            topology = new Topology(client, simulation);
            simulation.fibers().sleepMs(BACKOFF_MS);
        }
    }
}
