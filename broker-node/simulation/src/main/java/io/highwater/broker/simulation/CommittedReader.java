package io.highwater.broker.simulation;

import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.protocol.message.FetchRequest;
import io.highwater.broker.protocol.message.FetchResponse;
import io.highwater.broker.protocol.record.RecordBatch;
import io.highwater.broker.protocol.record.RecordBatches;
import io.highwater.broker.protocol.wire.BufferRecords;
import io.netty.buffer.ByteBuf;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.random.RandomGenerator;

/// A consumer with `isolation.level=read_committed`, which skips the transactions that a fetch lists as aborted.
final class CommittedReader {
    private static final int VERSION = 17;
    private static final byte READ_COMMITTED = 1;

    private final TopicPartition partition;
    private final TransactionHistory history;
    private final Simulation simulation;
    private final RandomGenerator random;
    private final LeaderLine line;
    private final List<String> seen = new ArrayList<>();
    private long position;

    CommittedReader(
            TopicPartition partition, TransactionHistory history, Simulation simulation, RandomGenerator random) {
        this.partition = partition;
        this.history = history;
        this.simulation = simulation;
        this.random = random;
        this.line = new LeaderLine("r" + partition.partition(), partition, simulation);
    }

    /// Follows the log until the simulation ends, also from followers and from mid-transaction; on a fiber.
    void run() {
        while (!simulation.isEnding()) {
            fetch(random.nextInt(4) == 0 ? simulation.anyNode() : line.leader().node());
            if (random.nextInt(40) == 0) {
                position = random.nextLong(position + 1);
            }
        }
    }

    /// Reads to the end of the log, on a fiber. If the last stable offset is stuck, the run times out.
    List<String> readAll() {
        long highWatermark = Long.MAX_VALUE;
        while (position < Math.max(highWatermark, history.end(partition))) {
            highWatermark = fetch(line.leader().node());
        }
        return seen;
    }

    /// @return the high watermark, or [Long#MAX_VALUE] if there was no response
    private long fetch(int node) {
        var wanted = new FetchRequest.FetchPartition()
                .partition(partition.partition())
                .fetchOffset(position)
                .partitionMaxBytes(simulation.payloads().fetchBytes(random));
        var topic =
                new FetchRequest.FetchTopic().topicId(line.leader().topicId()).partitions(List.of(wanted));
        var request = new FetchRequest()
                .isolationLevel(READ_COMMITTED)
                .maxWaitMs(200)
                .minBytes(1)
                .topics(List.of(topic));
        try {
            var data = Fibers.await(line.send(node, ApiKey.FETCH, VERSION, request, FetchResponse::read))
                    .responses()
                    .getFirst()
                    .partitions()
                    .getFirst();
            if (data.errorCode() == 0 && data.records() instanceof BufferRecords(var bytes)) {
                take(bytes, new ArrayDeque<>(Objects.requireNonNull(data.abortedTransactions())));
                return data.highWatermark();
            }
        } catch (Client.NoAnswerException _) {
            // The leader may have changed; retry.
        }
        line.forget();
        line.backOff();
        return Long.MAX_VALUE;
    }

    private void take(ByteBuf bytes, ArrayDeque<FetchResponse.AbortedTransaction> aborted) {
        var aborting = new HashSet<Long>();
        for (RecordBatch batch : RecordBatches.of(bytes)) {
            simulation.payloads().wasRead(batch);
            while (!aborted.isEmpty() && aborted.getFirst().firstOffset() <= batch.lastOffset()) {
                aborting.add(aborted.removeFirst().producerId());
            }
            if (batch.isControl()) {
                aborting.remove(batch.producerId());
            } else if (!aborting.contains(batch.producerId())) {
                String value = Payloads.text(
                        Objects.requireNonNull(batch.records().next().value()));
                history.wasRead(value);
                seen.add(value);
            }
            position = batch.nextOffset();
        }
    }
}
