package io.highwater.broker.simulation;

import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.protocol.wire.Message;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/// Sends a client's requests to a partition's leader, and looks the leader up again when it has changed.
final class LeaderLine {
    private static final long REQUEST_TIMEOUT_MS = 3_000;
    private static final long BACKOFF_MS = 30;
    /// The retriable errors: another node, or this one a little later, may succeed.
    private static final Set<ErrorCode> PASSING = EnumSet.of(
            ErrorCode.NOT_LEADER_OR_FOLLOWER,
            ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
            ErrorCode.UNKNOWN_TOPIC_ID,
            ErrorCode.LEADER_NOT_AVAILABLE,
            ErrorCode.FENCED_LEADER_EPOCH,
            ErrorCode.UNKNOWN_LEADER_EPOCH,
            ErrorCode.KAFKA_STORAGE_ERROR);

    private final TopicPartition partition;
    private final Simulation simulation;
    private final Client client;
    private final Topology topology;

    LeaderLine(String name, TopicPartition partition, Simulation simulation) {
        this.partition = partition;
        this.simulation = simulation;
        this.client = new Client(name, simulation);
        this.topology = new Topology(client, simulation);
    }

    /// Returns the cached leader, or requests metadata until a node reports one; on a fiber.
    Topology.Leader leader() {
        return topology.leaderOf(partition);
    }

    /// Sends a request without waiting for earlier responses.
    <R> CompletionStage<R> send(int node, ApiKey key, int version, Message request, Client.Reading<R> reading) {
        return client.send(node, key, version, request, reading, REQUEST_TIMEOUT_MS);
    }

    static boolean isPassing(ErrorCode error) {
        return PASSING.contains(error);
    }

    /// Discards the cached leader, so that the next request looks it up again.
    void forget() {
        topology.forget(partition);
    }

    /// Waits for the retry back-off, on a fiber.
    void backOff() {
        simulation.fibers().sleepMs(BACKOFF_MS);
    }
}
