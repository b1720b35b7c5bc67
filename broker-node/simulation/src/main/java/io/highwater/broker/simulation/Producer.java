package io.highwater.broker.simulation;

import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.protocol.message.InitProducerIdRequest;
import io.highwater.broker.protocol.message.InitProducerIdResponse;
import io.highwater.broker.protocol.message.ProduceRequest;
import io.highwater.broker.protocol.message.ProduceResponse;
import io.highwater.broker.protocol.record.Compression;
import io.highwater.broker.protocol.record.RecordBatchBuilder;
import io.highwater.broker.protocol.wire.BufferRecords;
import io.highwater.broker.simulation.History.Value;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.random.RandomGenerator;

/// An idempotent producer for one partition, with the rules of Kafka's client: up to five batches in flight, retried in
/// order with the same sequence numbers until acknowledged, and a new epoch after abandoning batches.
final class Producer {
    private static final short ALL = -1;
    private static final int IN_FLIGHT = 5;
    private static final int VERSION = 13;
    /// The batches in a burst. The broker's `Linger` waits only after eight busy round trips in a row.
    private static final int BURST = 80;
    /// Errors after which the batch may or may not have been written: too few in-sync replicas, or too slow ones.
    private static final Set<ErrorCode> UNSURE = EnumSet.of(
            ErrorCode.REQUEST_TIMED_OUT, ErrorCode.NOT_ENOUGH_REPLICAS, ErrorCode.NOT_ENOUGH_REPLICAS_AFTER_APPEND);

    private final String name;
    private final TopicPartition partition;
    private final Simulation simulation;
    private final RandomGenerator random;
    private final LeaderLine line;
    private final ArrayDeque<Batch> unacknowledged = new ArrayDeque<>();
    private long id = -1;
    private short epoch;
    private int nextSequence;
    private long nextNumber;
    /// Whether to send one batch at a time. Retries do, because the log tracks only the last five batches. So does
    /// the first batch, because a log accepts any sequence number from an unknown producer, as in Apache Kafka.
    private boolean trying = true;

    /// The batches left in the current burst, which are sent as fast as the in-flight limit allows.
    private int burstLeft;

    private boolean hasHadBurst;
    private boolean finished;

    /// A batch of records.
    ///
    /// @param bytes the size of the first record; see [Payloads]
    private record Batch(int sequence, long bornMs, List<Value> values, int bytes) {}

    Producer(String name, TopicPartition partition, Simulation simulation, RandomGenerator random) {
        this.name = name;
        this.partition = partition;
        this.simulation = simulation;
        this.random = random;
        this.line = new LeaderLine(name, partition, simulation);
    }

    /// Whether the producer has stopped, with every batch acknowledged or abandoned.
    boolean isFinished() {
        return finished;
    }

    /// Produces until the simulation ends and no batch is pending, on a fiber.
    void run() {
        while (!simulation.isEnding() || !unacknowledged.isEmpty()) {
            if (id < 0) {
                initialize();
                continue;
            }
            trying = trying && (nextNumber == 0 || !unacknowledged.isEmpty());
            if (nextNumber == 0) {
                unacknowledged.addLast(next());
            }
            if (!hasHadBurst && simulation.payloads().areLarge() && random.nextInt(60) == 0) {
                hasHadBurst = true;
                burstLeft = BURST;
            }
            while (!trying
                    && !simulation.isEnding()
                    && unacknowledged.size() < (burstLeft > 0 ? IN_FLIGHT : 1 + random.nextInt(IN_FLIGHT))) {
                unacknowledged.addLast(next());
            }
            if (sendAll()) {
                simulation.fibers().sleepMs(burstLeft > 0 ? 0 : random.nextInt(1, 60));
            } else {
                trying = true;
                giveUpOld();
                line.backOff();
            }
        }
        finished = true;
    }

    private void initialize() {
        var request = new InitProducerIdRequest().transactionalId(null).transactionTimeoutMs(Integer.MAX_VALUE);
        try {
            var response = Fibers.await(
                    line.send(simulation.anyNode(), ApiKey.INIT_PRODUCER_ID, 4, request, InitProducerIdResponse::read));
            if (response.errorCode() == 0) {
                simulation.isNewProducerId(response.producerId());
                id = response.producerId();
                epoch = response.producerEpoch();
                return;
            }
        } catch (Client.NoAnswerException _) {
            // Retry, perhaps with another node.
        }
        line.backOff();
    }

    private Batch next() {
        var values = new ArrayList<Value>();
        int count = random.nextInt(1, 4);
        for (int i = 0; i < count; i++) {
            values.add(new Value(name, nextNumber++));
        }
        int bytes = burstLeft > 0
                ? simulation.payloads().burstBytes()
                : simulation.payloads().anyBytes();
        burstLeft = Math.max(0, burstLeft - 1);
        var batch = new Batch(nextSequence, simulation.time().nowMs(), values, bytes);
        nextSequence += count;
        return batch;
    }

    /// Pipelines the unacknowledged batches, then processes the responses.
    ///
    /// @return whether all of them were accepted
    private boolean sendAll() {
        Topology.Leader leader = line.leader();
        List<Batch> batches = trying ? List.of(unacknowledged.getFirst()) : List.copyOf(unacknowledged);
        var answers = new ArrayList<CompletionStage<ProduceResponse>>();
        for (Batch batch : batches) {
            answers.add(
                    line.send(leader.node(), ApiKey.PRODUCE, VERSION, request(batch, leader), ProduceResponse::read));
        }
        boolean accepted = true;
        for (int i = 0; i < batches.size(); i++) {
            accepted &= settle(batches.get(i), leader, answers.get(i));
        }
        if (!accepted) {
            line.forget();
        }
        return accepted;
    }

    private ProduceRequest request(Batch batch, Topology.Leader leader) {
        var builder = new RecordBatchBuilder(Compression.NONE).producer(id, epoch, batch.sequence());
        long nowMs = simulation.wallClockMs();
        for (int i = 0; i < batch.values().size(); i++) {
            builder.append(nowMs, null, Payloads.of(batch.values().get(i).toString(), i == 0 ? batch.bytes() : 0));
        }
        return request(builder, partition, leader);
    }

    static ProduceRequest request(RecordBatchBuilder builder, TopicPartition partition, Topology.Leader leader) {
        ByteBuf records = builder.build(ByteBufAllocator.DEFAULT);
        var data = new ProduceRequest.PartitionProduceData()
                .index(partition.partition())
                .records(new BufferRecords(records));
        var topic =
                new ProduceRequest.TopicProduceData().topicId(leader.topicId()).partitionData(List.of(data));
        return new ProduceRequest().acks(ALL).timeoutMs(2_000).topicData(List.of(topic));
    }

    private boolean settle(Batch batch, Topology.Leader leader, CompletionStage<ProduceResponse> answer) {
        ProduceResponse.PartitionProduceResponse response;
        try {
            response = Fibers.await(answer)
                    .responses()
                    .getFirst()
                    .partitionResponses()
                    .getFirst();
        } catch (Client.NoAnswerException _) {
            return false;
        }
        ErrorCode error = ErrorCode.of(response.errorCode());
        if (error == ErrorCode.NONE || error == ErrorCode.DUPLICATE_SEQUENCE_NUMBER) {
            unacknowledged.remove(batch);
            simulation.history().sawEpoch(partition, leader.epoch());
            acknowledged(batch, error == ErrorCode.NONE ? response.baseOffset() : -1);
            return true;
        }
        // An isolated former leader lacks the batches that its successors have acknowledged.
        boolean mustKnow = batch.equals(unacknowledged.peekFirst())
                && leader.epoch() >= simulation.history().epoch(partition);
        if (error == ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER && !mustKnow) {
            return false;
        }
        if (!LeaderLine.isPassing(error) && !UNSURE.contains(error)) {
            throw new Violation("%s was refused with %s (%s): producer %s, epoch %s, sequence %s of %s"
                    .formatted(batch.values(), error, response.errorMessage(), id, epoch, batch.sequence(), partition));
        }
        return false;
    }

    private void acknowledged(Batch batch, long baseOffset) {
        simulation.note("%s %s acknowledged at %s", partition, batch.values(), baseOffset);
        for (int i = 0; i < batch.values().size(); i++) {
            if (baseOffset < 0) {
                simulation.history().isSomewhere(partition, batch.values().get(i));
            } else {
                simulation
                        .history()
                        .isAt(partition, baseOffset + i, batch.values().get(i), name);
            }
        }
    }

    /// Abandons all batches after the delivery timeout. Their outcome is unknown, so a new epoch restarts the
    /// sequence.
    private void giveUpOld() {
        Batch oldest = unacknowledged.peekFirst();
        if (oldest != null && simulation.time().nowMs() - oldest.bornMs() > simulation.deliveryTimeoutMs()) {
            simulation.note("%s gives up on %s batches", name, unacknowledged.size());
            unacknowledged.clear();
            epoch++;
            nextSequence = 0;
        }
    }
}
