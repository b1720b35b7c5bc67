package io.highwater.broker.server.api;

import io.highwater.broker.core.controller.image.MetadataImage;
import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.ApiVersionsRequest;
import io.highwater.broker.protocol.message.ApiVersionsResponse;
import io.highwater.broker.server.runtime.cluster.MetadataCache;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/// Handles ApiVersions, the first request of nearly every connection.
///
/// Two oddities are deliberate. Produce is advertised from version 0 although only later versions are served, because
/// librdkafka infers the supported formats from it (KAFKA-18659). Features with minimum level 0 are omitted below
/// version 4, which cannot express them (KAFKA-17011).
public final class ApiVersionsHandler implements Handler<ApiVersionsRequest, ApiVersionsResponse> {
    private static final Api<ApiVersionsRequest, ApiVersionsResponse> API =
            Api.of(ApiKey.API_VERSIONS, 0, 5, ApiVersionsRequest::read);
    private static final short FIRST_WITH_CLIENT_SOFTWARE = 3;
    private static final short FIRST_WITH_FEATURES = 3;
    private static final short FIRST_WITH_LEVEL_0 = 4;
    private static final Pattern SOFTWARE = Pattern.compile("[a-zA-Z0-9](?:[a-zA-Z0-9\\-.]*[a-zA-Z0-9])?");

    private final Supplier<Handlers> handlers;
    private final MetadataCache metadata;
    private final List<String> controllerListeners;
    private final String clusterId;
    private final int nodeId;

    /// @param handlers the handler table, which includes this handler
    /// @param controllerListeners the listeners that serve the controller APIs instead of the broker APIs
    public ApiVersionsHandler(
            Supplier<Handlers> handlers,
            MetadataCache metadata,
            List<String> controllerListeners,
            String clusterId,
            int nodeId) {
        this.controllerListeners = List.copyOf(controllerListeners);
        this.handlers = handlers;
        this.metadata = metadata;
        this.clusterId = clusterId;
        this.nodeId = nodeId;
    }

    @Override
    public Api<ApiVersionsRequest, ApiVersionsResponse> api() {
        return API;
    }

    @Override
    public CompletionStage<ApiVersionsResponse> handle(Call call, ApiVersionsRequest request) {
        var response = new ApiVersionsResponse();
        if (call.version() >= FIRST_WITH_CLIENT_SOFTWARE
                && !(SOFTWARE.matcher(request.clientSoftwareName()).matches()
                        && SOFTWARE.matcher(request.clientSoftwareVersion()).matches())) {
            return CompletableFuture.completedFuture(response.errorCode(call.code(ErrorCode.INVALID_REQUEST)));
        }
        if (isMisrouted(request)) {
            return CompletableFuture.completedFuture(response.errorCode(call.code(ErrorCode.REBOOTSTRAP_REQUIRED)));
        }
        call.connection().isJavaClient().set(request.clientSoftwareName().equals("apache-kafka-java"));
        ApiKey.Listener listener =
                controllerListeners.contains(call.connection().listener())
                        ? ApiKey.Listener.CONTROLLER
                        : ApiKey.Listener.BROKER;
        handlers.get().apis().stream()
                .filter(api -> api.key().listeners().contains(listener))
                .forEach(api -> response.apiKeys().add(entry(api)));
        if (call.version() >= FIRST_WITH_FEATURES) {
            addFeatures(call.version(), response);
        }
        return CompletableFuture.completedFuture(response);
    }

    /// Whether the client expects another node or cluster at this address (KIP-1242, from version 5).
    private boolean isMisrouted(ApiVersionsRequest request) {
        return request.clusterId() != null && !(clusterId.equals(request.clusterId()) && nodeId == request.nodeId());
    }

    private void addFeatures(short version, ApiVersionsResponse response) {
        MetadataImage image = metadata.image();
        var supported = image.supportedFeatures();
        supported.forEach((name, levels) -> {
            if (levels.min() > 0 || version >= FIRST_WITH_LEVEL_0) {
                response.supportedFeatures()
                        .add(new ApiVersionsResponse.SupportedFeatureKey()
                                .name(name)
                                .minVersion(levels.min())
                                .maxVersion(levels.max()));
            }
        });
        response.finalizedFeaturesEpoch(metadata.committedOffset() - 1);
        // Omit unsupported features, or clients would use them, such as Apache Kafka's newer group protocols.
        image.features().forEach((name, level) -> {
            if (supported.containsKey(name)) {
                response.finalizedFeatures()
                        .add(new ApiVersionsResponse.FinalizedFeatureKey()
                                .name(name)
                                .minVersionLevel(level)
                                .maxVersionLevel(level));
            }
        });
    }

    /// Returns `UNSUPPORTED_VERSION` (35) with the supported versions of ApiVersions.
    ApiVersionsResponse unsupportedVersion() {
        return new ApiVersionsResponse()
                .errorCode(ErrorCode.UNSUPPORTED_VERSION.code())
                .apiKeys(List.of(entry(API)));
    }

    private static ApiVersionsResponse.ApiVersion entry(Api<?, ?> api) {
        return new ApiVersionsResponse.ApiVersion()
                .apiKey(api.key().id())
                .minVersion(api.key() == ApiKey.PRODUCE ? 0 : api.minVersion())
                .maxVersion(api.maxVersion());
    }
}
