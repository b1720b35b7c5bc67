package io.highwater.broker.simulation;

import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.protocol.message.FetchRequest;
import io.highwater.broker.protocol.message.FetchResponse;
import io.highwater.broker.protocol.record.RecordBatch;
import io.highwater.broker.protocol.record.RecordBatches;
import io.highwater.broker.protocol.record.RecordIterator;
import io.highwater.broker.protocol.wire.BufferRecords;
import io.highwater.broker.simulation.History.Value;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/// A consumer without a group, which follows the log, occasionally seeks back, and reports what it reads to [History].
final class Reader {
    private static final int VERSION = 17;
    /// The last Fetch version with topic names, which are authorized before the topics are looked up.
    private static final int BY_NAME = 12;

    private static final int MAX_WAIT_MS = 200;

    private final String name;
    private final TopicPartition partition;
    private final Simulation simulation;
    private final RandomGenerator random;
    private final LeaderLine line;
    private final TreeMap<Long, Value> seen = new TreeMap<>();
    private long position;

    Reader(String name, TopicPartition partition, Simulation simulation, RandomGenerator random) {
        this.name = name;
        this.partition = partition;
        this.simulation = simulation;
        this.random = random;
        this.line = new LeaderLine(name, partition, simulation);
    }

    TopicPartition partition() {
        return partition;
    }

    /// Returns the offset of the next record to read.
    long position() {
        return position;
    }

    void seek(long offset) {
        position = offset;
    }

    /// Reads until the simulation ends, on a fiber. Occasionally fetches from a follower (KIP-392).
    void run() {
        while (!simulation.isEnding()) {
            Topology.Leader leader = line.leader();
            fetch(leader, random.nextInt(4) == 0 ? simulation.anyNode() : leader.node());
            if (random.nextInt(20) == 0) {
                position = random.nextLong(position + 1);
            }
        }
    }

    /// Reads the whole log, on a fiber. Call only after all producers have stopped.
    SortedMap<Long, Value> readAll() {
        seen.clear();
        position = 0;
        long end = Long.MAX_VALUE;
        while (position < end) {
            long highWatermark = fetch();
            if (highWatermark >= 0) {
                // A new leader's high watermark may lag until it knows each follower's position.
                end = Math.max(highWatermark, simulation.history().end(partition));
            }
        }
        return seen;
    }

    /// Fetches once from the leader.
    ///
    /// @return the high watermark, or -1 if the fetch must be retried
    long fetch() {
        Topology.Leader leader = line.leader();
        return fetch(leader, leader.node());
    }

    private long fetch(Topology.Leader leader, int node) {
        long known = simulation.history().highWatermark(partition, leader.epoch());
        var wanted = new FetchRequest.FetchPartition()
                .partition(partition.partition())
                .currentLeaderEpoch(leader.epoch())
                .fetchOffset(position)
                .partitionMaxBytes(simulation.payloads().fetchBytes(random));
        boolean byName = simulation.access() != Access.OPEN && random.nextBoolean();
        var topic = new FetchRequest.FetchTopic().partitions(List.of(wanted));
        var request = new FetchRequest()
                .maxWaitMs(MAX_WAIT_MS)
                .minBytes(1)
                .maxBytes(1_000_000)
                .sessionEpoch(-1)
                .topics(List.of(byName ? topic.topic(partition.topic()) : topic.topicId(leader.topicId())));
        try {
            FetchResponse response = Fibers.await(
                    line.send(node, ApiKey.FETCH, byName ? BY_NAME : VERSION, request, FetchResponse::read));
            if (response.errorCode() == 0 && !response.responses().isEmpty()) {
                return take(response.responses().getFirst().partitions().getFirst(), leader, node, known);
            }
        } catch (Client.NoAnswerException _) {
            // The leader may have changed; retry.
        }
        return tryAgain();
    }

    private long tryAgain() {
        line.forget();
        line.backOff();
        return -1;
    }

    private long take(FetchResponse.PartitionData data, Topology.Leader leader, int node, long known) {
        ErrorCode error = ErrorCode.of(data.errorCode());
        boolean isOutdated = leader.epoch() < simulation.history().epoch(partition);
        boolean isBehind = error == ErrorCode.OFFSET_NOT_AVAILABLE;
        if (LeaderLine.isPassing(error) || isBehind || (isOutdated && error == ErrorCode.OFFSET_OUT_OF_RANGE)) {
            return tryAgain();
        }
        if (error != ErrorCode.NONE) {
            throw new Violation("%s cannot read %s on node %s from offset %s on: %s, high watermark %s"
                    .formatted(name, partition, node, position, error, data.highWatermark()));
        }
        if (node == leader.node()) {
            simulation.history().highWatermark(partition, leader.epoch(), known, data.highWatermark());
        }
        if (data.records() instanceof BufferRecords(var bytes)) {
            for (RecordBatch batch : RecordBatches.of(bytes)) {
                take(batch, data.highWatermark());
            }
        }
        return data.highWatermark();
    }

    private void take(RecordBatch batch, long highWatermark) {
        simulation.payloads().wasRead(batch);
        var records = RecordIterator.of(batch);
        while (records.hasNext()) {
            var record = records.next();
            var bytes = record.value();
            if (record.offset() >= highWatermark) {
                throw new Violation("%s was given offset %s of %s, beyond the high watermark %s"
                        .formatted(name, record.offset(), partition, highWatermark));
            }
            if (record.offset() < position || bytes == null) {
                continue;
            }
            if (record.offset() > position) {
                throw new Violation("%s wanted offset %s of %s and was given %s"
                        .formatted(name, position, partition, record.offset()));
            }
            Value value = Value.parse(Payloads.text(bytes));
            simulation.history().isAt(partition, record.offset(), value, name);
            seen.put(record.offset(), value);
            position = record.offset() + 1;
        }
    }
}
