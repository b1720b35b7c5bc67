package io.highwater.broker.server.api.topic;

import static io.highwater.broker.core.controller.security.AclOperation.DESCRIBE;
import static io.highwater.broker.core.controller.security.ResourceType.TOPIC;

import io.highwater.broker.core.controller.topic.TopicPages;
import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.DescribeTopicPartitionsRequest;
import io.highwater.broker.protocol.message.DescribeTopicPartitionsResponse;
import io.highwater.broker.protocol.message.DescribeTopicPartitionsResponse.DescribeTopicPartitionsResponseTopic;
import io.highwater.broker.server.api.Api;
import io.highwater.broker.server.api.Call;
import io.highwater.broker.server.api.Handler;
import io.highwater.broker.server.runtime.cluster.MetadataCache;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/// Handles DescribeTopicPartitions, which is paginated (KIP-966). An invalid cursor is reported as an error on every
/// requested topic, because the response has no top-level error.
public final class DescribeTopicPartitionsHandler
        implements Handler<DescribeTopicPartitionsRequest, DescribeTopicPartitionsResponse> {
    private static final Api<DescribeTopicPartitionsRequest, DescribeTopicPartitionsResponse> API =
            Api.of(ApiKey.DESCRIBE_TOPIC_PARTITIONS, 0, 0, DescribeTopicPartitionsRequest::read);

    private final MetadataCache metadata;
    private final int partitionsPerPage;

    public DescribeTopicPartitionsHandler(MetadataCache metadata, int partitionsPerPage) {
        this.metadata = metadata;
        this.partitionsPerPage = partitionsPerPage;
    }

    @Override
    public Api<DescribeTopicPartitionsRequest, DescribeTopicPartitionsResponse> api() {
        return API;
    }

    @Override
    public CompletionStage<DescribeTopicPartitionsResponse> handle(Call call, DescribeTopicPartitionsRequest request) {
        return CompletableFuture.completedFuture(
                TopicPages.problem(request).isPresent() ? refusal(call, request) : page(call, request));
    }

    private DescribeTopicPartitionsResponse page(Call call, DescribeTopicPartitionsRequest request) {
        var pages = new TopicPages(
                partitionsPerPage,
                topic -> call.rights().has(DESCRIBE, TOPIC, topic),
                topic -> call.rights().bits(TOPIC, topic));
        DescribeTopicPartitionsResponse response = pages.describe(call.visible(metadata.image()), request);
        request.topics().stream()
                .map(DescribeTopicPartitionsRequest.TopicRequest::name)
                .distinct()
                .filter(topic -> !call.may(DESCRIBE, TOPIC, topic))
                .forEach(topic -> response.topics()
                        .add(new DescribeTopicPartitionsResponseTopic()
                                .name(topic)
                                .errorCode(call.code(ErrorCode.TOPIC_AUTHORIZATION_FAILED))));
        return response;
    }

    private static DescribeTopicPartitionsResponse refusal(Call call, DescribeTopicPartitionsRequest request) {
        var response = new DescribeTopicPartitionsResponse();
        request.topics()
                .forEach(topic -> response.topics()
                        .add(new DescribeTopicPartitionsResponseTopic()
                                .name(topic.name())
                                .errorCode(call.code(ErrorCode.INVALID_REQUEST))));
        return response;
    }
}
