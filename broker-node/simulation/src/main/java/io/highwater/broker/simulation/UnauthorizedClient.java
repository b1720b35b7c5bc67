package io.highwater.broker.simulation;

import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.protocol.message.FetchRequest;
import io.highwater.broker.protocol.message.FetchResponse;
import io.highwater.broker.protocol.message.ProduceRequest;
import io.highwater.broker.protocol.message.ProduceResponse;
import io.highwater.broker.protocol.record.Compression;
import io.highwater.broker.protocol.record.RecordBatchBuilder;
import io.highwater.broker.protocol.wire.BufferRecords;
import io.netty.buffer.ByteBufAllocator;
import java.util.List;
import java.util.random.RandomGenerator;

/// A client without permissions, whose reads and writes must always fail, even on a new leader or a starting node. The
/// readers detect a rejected record that was written anyway, because its value is unknown to them.
final class UnauthorizedClient {
    static final String NAME = "stranger";

    /// The last Produce and Fetch version with topic names; the next one uses topic ids.
    private static final int BY_NAME = 12;

    private static final long TIMEOUT_MS = 500;

    private final List<TopicPartition> partitions;
    private final Simulation simulation;
    private final RandomGenerator random;
    private final Client client;

    /// Finds leaders as an authorized user, because this client is denied the metadata.
    private final Topology topology;

    UnauthorizedClient(List<TopicPartition> partitions, Simulation simulation, RandomGenerator random) {
        this.partitions = partitions;
        this.simulation = simulation;
        this.random = random;
        this.client = new Client(NAME, simulation);
        this.topology = new Topology(new Client("informer", simulation), simulation);
    }

    /// Sends requests until the simulation ends; runs on a fiber.
    void run() {
        while (!simulation.isEnding()) {
            simulation.fibers().sleepMs(random.nextInt(10, 100));
            TopicPartition partition = partitions.get(random.nextInt(partitions.size()));
            topology.forget(partition);
            Topology.Leader leader = topology.leaderOf(partition);
            int node = random.nextBoolean() ? leader.node() : simulation.anyNode();
            int version = BY_NAME + random.nextInt(2);
            try {
                if (random.nextBoolean()) {
                    write(node, version, partition, leader);
                } else {
                    read(node, version, partition, leader);
                }
            } catch (Client.NoAnswerException _) {
                // No response also counts as a rejection.
            }
        }
    }

    private void write(int node, int version, TopicPartition partition, Topology.Leader leader) {
        var records = new RecordBatchBuilder(Compression.NONE)
                .append(simulation.wallClockMs(), null, Payloads.of(NAME, 0))
                .build(ByteBufAllocator.DEFAULT);
        var data = new ProduceRequest.PartitionProduceData()
                .index(partition.partition())
                .records(new BufferRecords(records));
        var topic = new ProduceRequest.TopicProduceData().partitionData(List.of(data));
        var request = new ProduceRequest()
                .acks((short) 1)
                .topicData(
                        List.of(version == BY_NAME ? topic.name(partition.topic()) : topic.topicId(leader.topicId())));
        client.ask(node, ApiKey.PRODUCE, version, request, ProduceResponse::read, TIMEOUT_MS).responses().stream()
                .flatMap(answer -> answer.partitionResponses().stream())
                .forEach(answer -> wasRefused(answer.errorCode(), Situation.WRITE_DENIED, node));
    }

    private void read(int node, int version, TopicPartition partition, Topology.Leader leader) {
        var wanted = new FetchRequest.FetchPartition()
                .partition(partition.partition())
                .partitionMaxBytes(1_000);
        var topic = new FetchRequest.FetchTopic().partitions(List.of(wanted));
        var request = new FetchRequest()
                // Sometimes poses as a follower.
                .replicaId(random.nextInt(4) == 0 ? simulation.anyNode() : -1)
                .sessionEpoch(-1)
                .topics(List.of(version == BY_NAME ? topic.topic(partition.topic()) : topic.topicId(leader.topicId())));
        client.ask(node, ApiKey.FETCH, version, request, FetchResponse::read, TIMEOUT_MS).responses().stream()
                .flatMap(answer -> answer.partitions().stream())
                .forEach(answer -> wasRefused(answer.errorCode(), Situation.READ_DENIED, node));
    }

    private void wasRefused(short code, Situation denial, int node) {
        ErrorCode error = ErrorCode.of(code);
        if (error == ErrorCode.NONE) {
            throw new Violation("node %s has served a user without rights, instead of %s".formatted(node, denial));
        }
        if (error == ErrorCode.TOPIC_AUTHORIZATION_FAILED) {
            simulation.reached(denial);
        }
    }
}
