package io.highwater.broker.server.api.topic;

import static io.highwater.broker.core.controller.security.AclOperation.DESCRIBE_CONFIGS;

import io.highwater.broker.core.controller.config.ConfigDescriptions;
import io.highwater.broker.core.controller.image.MetadataImage;
import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.DescribeConfigsRequest;
import io.highwater.broker.protocol.message.DescribeConfigsResponse;
import io.highwater.broker.protocol.message.DescribeConfigsResponse.DescribeConfigsResult;
import io.highwater.broker.server.api.Api;
import io.highwater.broker.server.api.Call;
import io.highwater.broker.server.api.Entries;
import io.highwater.broker.server.api.Handler;
import io.highwater.broker.server.runtime.cluster.MetadataCache;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/// Handles DescribeConfigs: returns topic and broker settings with their sources, and this node's log levels.
public final class DescribeConfigsHandler implements Handler<DescribeConfigsRequest, DescribeConfigsResponse> {
    private static final Api<DescribeConfigsRequest, DescribeConfigsResponse> API =
            Api.of(ApiKey.DESCRIBE_CONFIGS, 1, 4, DescribeConfigsRequest::read);

    private final MetadataCache metadata;
    private final ConfigDescriptions descriptions;
    private final BrokerLoggers loggers;

    public DescribeConfigsHandler(MetadataCache metadata, ConfigDescriptions descriptions, BrokerLoggers loggers) {
        this.loggers = loggers;
        this.metadata = metadata;
        this.descriptions = descriptions;
    }

    @Override
    public Api<DescribeConfigsRequest, DescribeConfigsResponse> api() {
        return API;
    }

    @Override
    public CompletionStage<DescribeConfigsResponse> handle(Call call, DescribeConfigsRequest request) {
        MetadataImage image = metadata.image();
        var resources = Entries.once(request.resources(), resource -> resource);
        return CompletableFuture.completedFuture(new DescribeConfigsResponse()
                .results(Entries.lazily(resources, resource -> describe(call, image, request, resource))));
    }

    private DescribeConfigsResult describe(
            Call call,
            MetadataImage image,
            DescribeConfigsRequest request,
            DescribeConfigsRequest.DescribeConfigsResource resource) {
        if (!UnauthorizedEntries.mayConfigure(
                call, DESCRIBE_CONFIGS, resource.resourceType(), resource.resourceName())) {
            ErrorCode denied = UnauthorizedEntries.error(resource.resourceType());
            return new DescribeConfigsResult()
                    .resourceType(resource.resourceType())
                    .resourceName(resource.resourceName())
                    .errorCode(call.code(denied))
                    .errorMessage(denied.message());
        }
        return BrokerLoggers.isLogger(resource.resourceType())
                ? loggers.describe(resource)
                : descriptions.describe(image, resource, request);
    }
}
