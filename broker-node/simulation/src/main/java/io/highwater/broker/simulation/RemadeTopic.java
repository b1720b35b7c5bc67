package io.highwater.broker.simulation;

import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.protocol.message.CreateTopicsRequest;
import io.highwater.broker.protocol.message.CreateTopicsResponse;
import io.highwater.broker.protocol.message.DeleteTopicsRequest;
import io.highwater.broker.protocol.message.DeleteTopicsResponse;
import io.highwater.broker.protocol.message.FindCoordinatorRequest;
import io.highwater.broker.protocol.message.FindCoordinatorResponse;
import io.highwater.broker.protocol.message.MetadataRequest;
import io.highwater.broker.protocol.message.MetadataResponse;
import io.highwater.broker.protocol.message.OffsetCommitRequest;
import io.highwater.broker.protocol.message.OffsetCommitResponse;
import io.highwater.broker.protocol.message.OffsetFetchRequest;
import io.highwater.broker.protocol.message.OffsetFetchResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/// A topic that is repeatedly deleted and recreated, and a group that commits offsets for each incarnation. The group
/// must never see the offset of an earlier incarnation, and must finally see that of the last.
final class RemadeTopic {
    private static final String NAME = "remade";
    private static final int TIMEOUT_MS = 1_000;
    private static final byte GROUP = 0;
    private static final byte TRANSACTION = 1;

    private final Simulation simulation;
    private final int replicas;
    private final RandomGenerator random;
    private final Client client;
    /// The topic ids of all incarnations. Their count is the offset that is committed for the latest.
    private final List<Uuid> lives = new ArrayList<>();

    private boolean isFinished;

    RemadeTopic(Simulation simulation, int replicas, RandomGenerator random) {
        this.simulation = simulation;
        this.replicas = replicas;
        this.random = random;
        this.client = new Client("operator", simulation);
    }

    /// Creates the first incarnation and the internal topics. Runs on a fiber, like all methods.
    void loadCoordinators() {
        coordinator(TRANSACTION);
        create();
        expect(-1);
    }

    void run() {
        while (!simulation.isEnding()) {
            simulation.fibers().sleepMs(random.nextInt(100, 3_000));
            if (!simulation.isEnding()) {
                remake();
            }
        }
        isFinished = true;
    }

    void audit() {
        while (!isFinished) {
            simulation.fibers().sleepMs(50);
        }
        expect(lives.size());
    }

    private void remake() {
        if (random.nextInt(3) == 0) {
            simulation.faults().crashSoon(simulation.node(coordinator(GROUP)));
        }
        delete();
        create();
        expect(-1);
        simulation.reached(Situation.TOPIC_MADE_ANEW);
        commit();
    }

    private void create() {
        var topic = new CreateTopicsRequest.CreatableTopic()
                .name(NAME)
                .numPartitions(1)
                .replicationFactor((short) replicas);
        var request = new CreateTopicsRequest().topics(List.of(topic)).timeoutMs(TIMEOUT_MS);
        var question = new MetadataRequest().topics(List.of(new MetadataRequest.MetadataRequestTopic().name(NAME)));
        lives.add(until(
                () -> {
                    int node = simulation.anyNode();
                    client.ask(node, ApiKey.CREATE_TOPICS, 7, request, CreateTopicsResponse::read, TIMEOUT_MS);
                    return client.ask(node, ApiKey.METADATA, 12, question, MetadataResponse::read, TIMEOUT_MS)
                            .topics()
                            .getFirst()
                            .topicId();
                },
                id -> !id.equals(Uuid.ZERO) && !lives.contains(id)));
        simulation.note("%s begins its life %s", NAME, lives.size());
    }

    private void delete() {
        var topic = new DeleteTopicsRequest.DeleteTopicState().name(null).topicId(lives.getLast());
        var request = new DeleteTopicsRequest().topics(List.of(topic)).timeoutMs(TIMEOUT_MS);
        until(
                () -> client.ask(
                                simulation.anyNode(),
                                ApiKey.DELETE_TOPICS,
                                6,
                                request,
                                DeleteTopicsResponse::read,
                                TIMEOUT_MS)
                        .responses()
                        .getFirst()
                        .errorCode(),
                error -> error == 0 || error == ErrorCode.UNKNOWN_TOPIC_ID.code());
    }

    void commit() {
        var partition = new OffsetCommitRequest.OffsetCommitRequestPartition().committedOffset(lives.size());
        var topic = new OffsetCommitRequest.OffsetCommitRequestTopic()
                .topicId(lives.getLast())
                .partitions(List.of(partition));
        var request = new OffsetCommitRequest().groupId(NAME).topics(List.of(topic));
        until(
                () -> client.ask(
                        coordinator(GROUP), ApiKey.OFFSET_COMMIT, 10, request, OffsetCommitResponse::read, TIMEOUT_MS),
                answer -> answer.topics().getFirst().partitions().getFirst().errorCode() == 0);
    }

    private void expect(long offset) {
        var topic = new OffsetFetchRequest.OffsetFetchRequestTopics()
                .topicId(lives.getLast())
                .partitionIndexes(List.of(0));
        var request = new OffsetFetchRequest()
                .groups(List.of(new OffsetFetchRequest.OffsetFetchRequestGroup()
                        .groupId(NAME)
                        .topics(List.of(topic))));
        var answer = until(
                () -> client.ask(
                                coordinator(GROUP),
                                ApiKey.OFFSET_FETCH,
                                10,
                                request,
                                OffsetFetchResponse::read,
                                TIMEOUT_MS)
                        .groups()
                        .getFirst(),
                group -> group.errorCode() == 0
                        && group.topics().getFirst().partitions().getFirst().errorCode() == 0);
        long found = answer.topics().getFirst().partitions().getFirst().committedOffset();
        if (found != offset) {
            throw new Violation("in life %s of %s its group has the offset %s, not %s"
                    .formatted(lives.size(), NAME, found, offset));
        }
    }

    private int coordinator(byte keyType) {
        var request = new FindCoordinatorRequest().keyType(keyType).key(NAME);
        return until(
                        () -> client.ask(
                                simulation.anyNode(),
                                ApiKey.FIND_COORDINATOR,
                                3,
                                request,
                                FindCoordinatorResponse::read,
                                TIMEOUT_MS),
                        found -> found.errorCode() == 0)
                .nodeId();
    }

    private <T> T until(Supplier<T> question, Predicate<T> isGood) {
        while (true) {
            try {
                T answer = question.get();
                if (isGood.test(answer)) {
                    return answer;
                }
            } catch (Client.NoAnswerException _) {
                // All these requests are safe to retry.
            }
            simulation.fibers().sleepMs(50);
        }
    }
}
