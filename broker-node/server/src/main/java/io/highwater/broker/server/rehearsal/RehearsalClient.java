package io.highwater.broker.server.rehearsal;

import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.protocol.message.CreateTopicsRequest;
import io.highwater.broker.protocol.message.CreateTopicsResponse;
import io.highwater.broker.protocol.message.MetadataRequest;
import io.highwater.broker.protocol.message.MetadataResponse;
import io.highwater.broker.protocol.wire.Message;
import io.highwater.broker.protocol.wire.MessageReader;
import io.highwater.broker.server.Broker;
import io.highwater.broker.server.net.PeerConnections;
import io.highwater.broker.server.runtime.peer.Peer;
import io.highwater.broker.server.runtime.peer.PeerRequest;
import io.highwater.broker.server.runtime.shard.EventLoops;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;

/// Sends requests to the nodes of a [Rehearsal] over their sockets, like any client.
final class RehearsalClient implements AutoCloseable {
    static final int TIMEOUT_MS = 60_000;
    static final int MAX_ANSWER_BYTES = 10_000_000;
    private static final int RETRY_MS = 10;

    private final EventLoops loops = new EventLoops(1);
    private final PeerConnections connections = new PeerConnections(loops, "rehearsal", MAX_ANSWER_BYTES);
    private final Peer node;

    RehearsalClient(Broker broker) {
        this.node = new Peer(0, "127.0.0.1", broker.listeners().getFirst().port());
    }

    <R extends Message> CompletableFuture<R> send(
            ApiKey key, int version, Message question, BiFunction<MessageReader, Short, R> reader) {
        var request = new PeerRequest<>(key, (short) version, question, reader, TIMEOUT_MS);
        return connections.ask(loops.shards().first(), node, request).toCompletableFuture();
    }

    <R extends Message> R ask(ApiKey key, int version, Message question, BiFunction<MessageReader, Short, R> reader) {
        return send(key, version, question, reader).join();
    }

    /// Creates the topic unless it exists, and returns its id.
    Uuid create(CreateTopicsRequest.CreatableTopic topic) {
        ask(
                ApiKey.CREATE_TOPICS,
                7,
                new CreateTopicsRequest().timeoutMs(TIMEOUT_MS).topics(List.of(topic)),
                CreateTopicsResponse::read);
        var question = new MetadataRequest()
                .allowAutoTopicCreation(false)
                .topics(List.of(new MetadataRequest.MetadataRequestTopic().name(topic.name())));
        return retry(
                        () -> ask(ApiKey.METADATA, 12, question, MetadataResponse::read)
                                .topics()
                                .getFirst(),
                        MetadataResponse.MetadataResponseTopic::errorCode)
                .topicId();
    }

    /// Retries until the response has no error, because a new topic is not available immediately.
    static <R> R retry(Supplier<R> question, ToIntFunction<R> errorCode) {
        for (int waitedMs = 0; ; waitedMs += RETRY_MS) {
            R answer = question.get();
            ErrorCode error = ErrorCode.of((short) errorCode.applyAsInt(answer));
            if (error == ErrorCode.NONE) {
                return answer;
            }
            if (waitedMs > TIMEOUT_MS) {
                throw new IllegalStateException("the node keeps answering " + error);
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(RETRY_MS));
        }
    }

    @Override
    public void close() {
        connections.close();
        loops.close();
    }
}
