package io.highwater.broker.server.api.group;

import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.ConsumerGroupHeartbeatRequest;
import io.highwater.broker.protocol.message.ConsumerGroupHeartbeatResponse;
import io.highwater.broker.server.api.Api;
import io.highwater.broker.server.api.Call;
import io.highwater.broker.server.api.Handler;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Refuses the consumer protocol of Kafka 4 (KIP-848), as Apache Kafka does where it is switched off. Without the API
/// some clients would wait for ever, and neither side would say why.
public final class ConsumerGroupHeartbeatHandler
        implements Handler<ConsumerGroupHeartbeatRequest, ConsumerGroupHeartbeatResponse> {
    private static final Logger LOG = LoggerFactory.getLogger(ConsumerGroupHeartbeatHandler.class);
    private static final Api<ConsumerGroupHeartbeatRequest, ConsumerGroupHeartbeatResponse> API =
            Api.of(ApiKey.CONSUMER_GROUP_HEARTBEAT, 0, 1, ConsumerGroupHeartbeatRequest::read);
    private static final String REASON =
            "This broker does not offer group.protocol=consumer. Set group.protocol=classic in the client.";
    private static final long COMPLAINT_MS = 10_000;

    private volatile long nextComplaintMs = Long.MIN_VALUE;

    @Override
    public Api<ConsumerGroupHeartbeatRequest, ConsumerGroupHeartbeatResponse> api() {
        return API;
    }

    @Override
    public CompletionStage<ConsumerGroupHeartbeatResponse> handle(Call call, ConsumerGroupHeartbeatRequest request) {
        long nowMs = call.shard().monotonicMs();
        if (nowMs >= nextComplaintMs) {
            nextComplaintMs = nowMs + COMPLAINT_MS;
            LOG.atWarn()
                    .addKeyValue("connection", call.connection().address().getHostAddress())
                    .addKeyValue("group", "%.250s".formatted(request.groupId()))
                    .log("a consumer is refused: {}", REASON);
        }
        return CompletableFuture.completedFuture(new ConsumerGroupHeartbeatResponse()
                .errorCode(call.code(ErrorCode.UNSUPPORTED_VERSION))
                .errorMessage(REASON));
    }
}
