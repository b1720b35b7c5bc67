package io.highwater.broker.server.api;

import static io.highwater.broker.core.controller.security.AclOperation.WRITE;
import static io.highwater.broker.core.controller.security.ResourceType.TOPIC;
import static io.highwater.broker.core.controller.security.ResourceType.TRANSACTIONAL_ID;

import io.highwater.broker.core.transaction.TransactionVersion;
import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.protocol.message.ProduceRequest;
import io.highwater.broker.protocol.message.ProduceResponse;
import io.highwater.broker.protocol.record.Compression;
import io.highwater.broker.protocol.record.RecordBatch;
import io.highwater.broker.protocol.record.RecordError;
import io.highwater.broker.protocol.wire.BufferRecords;
import io.highwater.broker.server.limit.Limit;
import io.highwater.broker.server.runtime.Node;
import io.highwater.broker.server.runtime.partition.AppendOutcome;
import io.highwater.broker.server.runtime.partition.Partition;
import io.highwater.broker.server.runtime.partition.TransactionVerifier;
import io.highwater.broker.server.runtime.shard.ScatterGather;
import io.highwater.broker.server.runtime.shard.Shard;
import io.highwater.broker.server.runtime.transaction.AddPartitionsToTxnManager;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/// Handles Produce. Records are written to the log directly from the request buffer, unless the topic requires another
/// compression codec.
public final class ProduceHandler implements Handler<ProduceRequest, ProduceResponse> {
    private static final Api<ProduceRequest, ProduceResponse> API = Api.of(ApiKey.PRODUCE, 3, 13, ProduceRequest::read);
    private static final short FIRST_VERSION_BY_TOPIC_ID = 13;
    private static final short FIRST_VERSION_WITH_ZSTD = 7;
    private static final short FIRST_VERSION_WITH_ABORTABLE = 11;
    private static final short FIRST_VERSION_THAT_ADDS = 12;
    private static final short NO_ACKS = 0;

    private final Node node;
    private final AddPartitionsToTxnManager addPartitionsManager;
    private final FirstBatches firstBatches;

    public ProduceHandler(Node node, AddPartitionsToTxnManager addPartitionsManager) {
        this.node = node;
        this.addPartitionsManager = addPartitionsManager;
        this.firstBatches = new FirstBatches(node.limits().budget(Limit.FIRST_BATCHES));
    }

    /// The records for one partition.
    ///
    /// @param topicIndex the index of the topic in the request
    /// @param partition null if this node does not know the topic id
    private record Target(
            int topicIndex,
            ProduceRequest.TopicProduceData topic,
            ProduceRequest.PartitionProduceData data,
            @Nullable TopicPartition partition,
            int bytes,
            int recordCount) {
        /// Measures the batch up front, because its buffer may be released before the append completes.
        static Target of(
                int topicIndex,
                ProduceRequest.TopicProduceData topic,
                ProduceRequest.PartitionProduceData data,
                @Nullable TopicPartition partition) {
            ByteBuf batch = batchOf(data);
            int bytes = batch.readableBytes();
            int count = bytes < RecordBatch.HEADER_SIZE ? 0 : new RecordBatch(batch, batch.readerIndex()).recordCount();
            return new Target(topicIndex, topic, data, partition, bytes, count);
        }
    }

    @Override
    public Api<ProduceRequest, ProduceResponse> api() {
        return API;
    }

    @Override
    public boolean expectsResponse(ProduceRequest request) {
        return request.acks() != NO_ACKS;
    }

    @Override
    public CompletionStage<ProduceResponse> handle(Call call, ProduceRequest request) {
        List<Target> targets = targets(call, request);
        if (request.acks() < -1 || request.acks() > 1) {
            var refused = AppendOutcome.failed(ErrorCode.INVALID_REQUIRED_ACKS, "acks must be 0, 1 or all");
            return CompletableFuture.completedFuture(
                    response(call, targets, targets.stream().map(_ -> refused).toList()));
        }
        TransactionVerifier verifier = verifier(call.version(), request.transactionalId());
        Runnable onConsumed = releaseAfter(targets.size(), call);
        return ScatterGather.gather(
                        call.shard(),
                        targets,
                        target -> owner(call, target),
                        target -> append(call, request, target, verifier, onConsumed))
                .thenApply(outcomes -> {
                    count(targets, outcomes);
                    closeOnSilentFailure(request, outcomes);
                    return response(call, targets, outcomes);
                });
    }

    private @Nullable TransactionVerifier verifier(short version, @Nullable String transactionalId) {
        var spoken = version >= FIRST_VERSION_THAT_ADDS ? TransactionVersion.V2 : TransactionVersion.V1;
        return transactionalId == null
                ? null
                : addPartitionsManager.of(transactionalId, spoken, error -> forProducer(version, error));
    }

    /// Maps coordinator errors, which producers do not expect here. All of them retry `NOT_ENOUGH_REPLICAS`.
    private static ErrorCode forProducer(short version, ErrorCode error) {
        return switch (error) {
            case PRODUCER_FENCED -> ErrorCode.INVALID_PRODUCER_EPOCH;
            case TRANSACTION_ABORTABLE -> version >= FIRST_VERSION_WITH_ABORTABLE ? error : ErrorCode.INVALID_TXN_STATE;
            case CONCURRENT_TRANSACTIONS -> version >= FIRST_VERSION_THAT_ADDS ? error : ErrorCode.NOT_ENOUGH_REPLICAS;
            case NOT_COORDINATOR, COORDINATOR_NOT_AVAILABLE, COORDINATOR_LOAD_IN_PROGRESS ->
                ErrorCode.NOT_ENOUGH_REPLICAS;
            default -> error;
        };
    }

    private List<Target> targets(Call call, ProduceRequest request) {
        var targets = new ArrayList<Target>();
        for (int index = 0; index < request.topicData().size(); index++) {
            ProduceRequest.TopicProduceData topic = request.topicData().get(index);
            String name = call.version() >= FIRST_VERSION_BY_TOPIC_ID
                    ? call.topicName(node.metadata(), topic.topicId()).orElse(null)
                    : topic.name();
            for (ProduceRequest.PartitionProduceData data : topic.partitionData()) {
                targets.add(
                        Target.of(index, topic, data, name == null ? null : new TopicPartition(name, data.index())));
            }
        }
        return targets;
    }

    private static ByteBuf batchOf(ProduceRequest.PartitionProduceData data) {
        return data.records() instanceof BufferRecords(var buffer) ? buffer : Unpooled.EMPTY_BUFFER;
    }

    private void count(List<Target> targets, List<AppendOutcome> outcomes) {
        for (int index = 0; index < targets.size(); index++) {
            Target target = targets.get(index);
            if (target.partition() != null) {
                boolean failed = outcomes.get(index).error() != ErrorCode.NONE;
                node.traffic().produced(target.partition().topic(), target.bytes(), target.recordCount(), failed);
            }
        }
    }

    private Shard owner(Call call, Target target) {
        return target.partition() == null ? call.shard() : node.shards().of(target.partition());
    }

    /// Returns a callback that releases the frame once the last batch is consumed. A slow follower may delay the
    /// response, and must not tie up request memory that the producers of other partitions need.
    private static Runnable releaseAfter(int batches, Call call) {
        var left = new AtomicInteger(batches);
        return () -> {
            if (left.decrementAndGet() == 0) {
                call.releaseFrame().run();
            }
        };
    }

    /// Authorizes and appends one batch. Runs on the partition's shard.
    private CompletionStage<AppendOutcome> append(
            Call call,
            ProduceRequest request,
            Target target,
            @Nullable TransactionVerifier verifier,
            Runnable onConsumed) {
        ErrorCode denial = denial(call, request.transactionalId(), target.partition());
        if (denial != ErrorCode.NONE) {
            return refused(refusal(denial), onConsumed);
        }
        ByteBuf records = batchOf(target.data());
        FirstBatches.Producer producer = FirstBatches.producer(
                call.namespace(), target.topic(), target.data().index(), records, request.acks());
        if (producer == null || !FirstBatches.areFirst(records)) {
            return store(call, request, target, producer, verifier, onConsumed);
        }
        return firstBatches.note(
                producer,
                call.owner(),
                store(call, request, target, null, verifier, onConsumed),
                call.shard().monotonicMs());
    }

    /// @param id null if this node does not know the topic id, which may then belong to any topic
    private static ErrorCode denial(Call call, @Nullable String transactionalId, @Nullable TopicPartition id) {
        if (call.rights().isLocked()) {
            // On UNKNOWN_TOPIC_ID, a deleted tenant's producer would retry until it times out.
            return ErrorCode.TOPIC_AUTHORIZATION_FAILED;
        }
        if (id == null) {
            return call.rights().hasOnAny(WRITE, TOPIC) ? ErrorCode.NONE : ErrorCode.UNKNOWN_TOPIC_ID;
        }
        if (transactionalId != null && !call.may(WRITE, TRANSACTIONAL_ID, transactionalId)) {
            return ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED;
        }
        return call.may(WRITE, TOPIC, id.topic()) ? ErrorCode.NONE : ErrorCode.TOPIC_AUTHORIZATION_FAILED;
    }

    /// @param continuing the idempotent producer, if this batch must follow its first batch; otherwise null
    private CompletionStage<AppendOutcome> store(
            Call call,
            ProduceRequest request,
            Target target,
            FirstBatches.@Nullable Producer continuing,
            @Nullable TransactionVerifier verifier,
            Runnable onConsumed) {
        TopicPartition id = target.partition();
        Partition partition = id == null ? null : node.partitions().find(id);
        if (partition == null) {
            return refused(
                    refusal(
                            id == null
                                    ? ErrorCode.UNKNOWN_TOPIC_ID
                                    : node.metadata().missing(id)),
                    onConsumed);
        }
        ByteBuf records = batchOf(target.data());
        AppendOutcome refusal = refuse(call.version(), request, partition, records);
        if (refusal == null && continuing != null) {
            refusal = firstBatches.refuse(partition, continuing);
        }
        return refusal == null
                ? partition.append(records, request.acks(), request.timeoutMs(), verifier, onConsumed)
                : refused(refusal, onConsumed);
    }

    /// Returns an error, or null if the records may be passed to the log, which rejects malformed batches itself.
    private @Nullable AppendOutcome refuse(
            short version, ProduceRequest request, Partition partition, ByteBuf records) {
        if (!records.isReadable()) {
            return AppendOutcome.failed(ErrorCode.INVALID_RECORD, "the request holds no record batch");
        }
        if (node.metadata().isInternal(partition.id().topic())) {
            return refusal(ErrorCode.INVALID_TOPIC_EXCEPTION);
        }
        if (records.readableBytes() < RecordBatch.HEADER_SIZE) {
            return null;
        }
        var batch = new RecordBatch(records, records.readerIndex());
        if (batch.magic() != RecordBatch.MAGIC) {
            return null;
        }
        if (batch.isTransactional() && request.transactionalId() == null) {
            return AppendOutcome.failed(
                    ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED,
                    "records of a transaction need a transactional id");
        }
        if (version < FIRST_VERSION_WITH_ZSTD && batch.codecId() == Compression.ZSTD.id()) {
            return AppendOutcome.failed(
                    ErrorCode.UNSUPPORTED_COMPRESSION_TYPE, "zstd needs version 7 of the produce request");
        }
        return null;
    }

    private static AppendOutcome refusal(ErrorCode error) {
        return AppendOutcome.failed(error, "");
    }

    private static CompletionStage<AppendOutcome> refused(AppendOutcome refusal, Runnable onConsumed) {
        onConsumed.run();
        return CompletableFuture.completedFuture(refusal);
    }

    /// Closes the connection if a request with `acks=0` has failed, as Apache Kafka does.
    private static void closeOnSilentFailure(ProduceRequest request, List<AppendOutcome> outcomes) {
        if (request.acks() == NO_ACKS) {
            outcomes.stream()
                    .filter(outcome -> outcome.error() != ErrorCode.NONE)
                    .findFirst()
                    .ifPresent(outcome -> {
                        throw new RefusedRequestException(
                                "a produce with acks=0 failed with " + outcome.error() + " " + outcome.message());
                    });
        }
    }

    private static ProduceResponse response(Call call, List<Target> targets, List<AppendOutcome> outcomes) {
        var response = new ProduceResponse();
        int topicIndex = -1;
        var answers = new ProduceResponse.TopicProduceResponse();
        for (int index = 0; index < targets.size(); index++) {
            Target target = targets.get(index);
            if (target.topicIndex() != topicIndex) {
                topicIndex = target.topicIndex();
                answers = new ProduceResponse.TopicProduceResponse()
                        .name(target.topic().name())
                        .topicId(target.topic().topicId());
                response.responses().add(answers);
            }
            answers.partitionResponses().add(answer(call, target.data().index(), outcomes.get(index)));
        }
        return response;
    }

    private static ProduceResponse.PartitionProduceResponse answer(Call call, int partition, AppendOutcome outcome) {
        var answer = new ProduceResponse.PartitionProduceResponse()
                .index(partition)
                .errorCode(call.code(outcome.error()))
                .baseOffset(outcome.baseOffset())
                .logAppendTimeMs(outcome.appendTime())
                .logStartOffset(outcome.logStartOffset());
        if (!outcome.message().isEmpty()) {
            answer.errorMessage(outcome.message());
        }
        for (RecordError error : outcome.recordErrors()) {
            answer.recordErrors()
                    .add(new ProduceResponse.BatchIndexAndErrorMessage()
                            .batchIndex(error.index())
                            .batchIndexErrorMessage(error.message()));
        }
        return answer;
    }
}
