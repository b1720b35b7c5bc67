package io.highwater.testkit.internal.isolated;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static java.util.stream.Collectors.toCollection;

import io.highwater.broker.server.api.ClientConnection;
import io.highwater.broker.server.api.Dispatcher;
import io.highwater.broker.server.api.RefusedRequestException;
import io.highwater.broker.server.api.Reply;
import io.highwater.testkit.internal.bridge.FaultRule;
import io.highwater.testkit.internal.bridge.FaultRule.Effect;
import io.netty.buffer.ByteBuf;
import java.time.Duration;
import java.util.HashSet;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.message.ProduceResponseData.TopicProduceResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.RequestHeader;

/// Dispatches one request to the broker, applying a matching fault. Runs on the broker's threads and never blocks.
final class InterceptedRequest {
    private final FaultInjector faults;
    private final Dispatcher broker;
    private final ClientConnection connection;
    private final ByteBuf frame;
    private final Runnable releaseFrame;
    private final RequestHeader header;

    InterceptedRequest(
            FaultInjector faults,
            Dispatcher broker,
            ClientConnection connection,
            ByteBuf frame,
            Runnable releaseFrame) {
        this.faults = faults;
        this.broker = broker;
        this.connection = connection;
        this.frame = frame;
        this.releaseFrame = releaseFrame;
        this.header = Frames.header(frame);
    }

    CompletionStage<Reply> dispatch() {
        if (KitClients.CLIENT_ID.equals(header.clientId())) {
            return broker.dispatch(connection, frame, releaseFrame);
        }
        return faults.hit(header.apiKey())
                .map(rule -> apply(rule, this::execute, this::refuse))
                .orElseGet(this::execute);
    }

    private CompletionStage<Reply> apply(
            FaultRule rule, Supplier<CompletionStage<Reply>> execute, Function<Errors, CompletionStage<Reply>> refuse) {
        return switch (rule.effect()) {
            case Effect.Fail(String error) -> refuse.apply(Errors.valueOf(error));
            case Effect.DelayResponse(Duration delay) -> execute.get().thenCompose(reply -> held(reply, rule, delay));
            case Effect.DropConnection() -> throw new RefusedRequestException("a test drops this connection");
            case Effect.LoseResponse() ->
                execute.get().thenCompose(reply -> {
                    reply.release();
                    return failedFuture(new RefusedRequestException("a test loses this response"));
                });
        };
    }

    private CompletionStage<Reply> held(Reply reply, FaultRule rule, Duration delay) {
        return rule.healed()
                .toCompletableFuture()
                .completeOnTimeout(false, delay.toMillis(), TimeUnit.MILLISECONDS)
                .thenApplyAsync(_ -> reply, connection.shard()::run);
    }

    private CompletionStage<Reply> refuse(Errors error) {
        var response = Frames.request(frame).getErrorResponse(0, error.exception());
        // A Produce request with acks=0 has no response.
        return completedFuture(response == null ? Reply.NONE : Frames.reply(header, response.data(), 0));
    }

    /// Executes the request, subject to faults that name a topic.
    private CompletionStage<Reply> execute() {
        return switch (header.apiKey()) {
            case PRODUCE -> faults.isIdle() ? pass() : produce();
            // Checks the response, because a long poll may predate the fault, and a fetch need not name its topics.
            case FETCH -> pass().thenCompose(reply -> faults.isIdle() ? completedFuture(reply) : deliver(reply));
            case METADATA -> pass().thenApply(this::learnTopicIds);
            default -> pass();
        };
    }

    private CompletionStage<Reply> pass() {
        return broker.dispatch(connection, frame, releaseFrame);
    }

    private Reply learnTopicIds(Reply reply) {
        var metadata = (MetadataResponseData) Frames.response(header, reply);
        faults.learn(metadata);
        return Frames.reply(header, metadata, reply.throttleMs());
    }

    private CompletionStage<Reply> produce() {
        var request = (ProduceRequestData) Frames.request(frame).data();
        var topics = request.topicData().stream().map(this::name).collect(toCollection(HashSet::new));
        return faults.hit(ApiKeys.PRODUCE, topics)
                .map(rule -> apply(rule, this::pass, error -> produceOthers(request, rule, error)))
                .orElseGet(this::pass);
    }

    /// Fails the rule's topic with `error`, and writes the other topics of the request.
    private CompletionStage<Reply> produceOthers(ProduceRequestData request, FaultRule rule, Errors error) {
        var refused = request.topicData().stream()
                .filter(topic -> name(topic).equals(rule.target().topic()))
                .toList();
        refused.forEach(request.topicData()::remove);
        return broker.dispatch(connection, Frames.frame(header, request)).thenApply(reply -> {
            if (request.acks() == 0) {
                return reply;
            }
            var response = (ProduceResponseData) Frames.response(header, reply);
            refused.forEach(topic -> response.responses().add(refusal(topic, error)));
            return Frames.reply(header, response, reply.throttleMs());
        });
    }

    private static TopicProduceResponse refusal(TopicProduceData topic, Errors error) {
        var partitions = topic.partitionData().stream()
                .map(partition -> new PartitionProduceResponse()
                        .setIndex(partition.index())
                        .setBaseOffset(-1)
                        .setErrorCode(error.code()))
                .toList();
        return new TopicProduceResponse()
                .setName(topic.name())
                .setTopicId(topic.topicId())
                .setPartitionResponses(partitions);
    }

    /// Applies a fault only to a response with records of its topic, so that idle fetches do not count as hits.
    private CompletionStage<Reply> deliver(Reply reply) {
        var response = (FetchResponseData) Frames.response(header, reply);
        var topics = response.responses().stream()
                .filter(topic -> topic.partitions().stream().anyMatch(data -> FetchResponse.recordsSize(data) > 0))
                .map(this::name)
                .collect(toCollection(HashSet::new));
        Supplier<CompletionStage<Reply>> send =
                () -> completedFuture(Frames.reply(header, response, reply.throttleMs()));
        return faults.hit(ApiKeys.FETCH, topics)
                .map(rule -> apply(rule, send, error -> {
                    response.responses().stream()
                            .filter(topic -> name(topic).equals(rule.target().topic()))
                            .forEach(topic -> topic.partitions()
                                    .replaceAll(data -> FetchResponse.partitionResponse(data.partitionIndex(), error)));
                    return send.get();
                }))
                .orElseGet(send);
    }

    private String name(TopicProduceData topic) {
        return faults.topicName(topic.name(), topic.topicId());
    }

    private String name(FetchableTopicResponse topic) {
        return faults.topicName(topic.topic(), topic.topicId());
    }
}
