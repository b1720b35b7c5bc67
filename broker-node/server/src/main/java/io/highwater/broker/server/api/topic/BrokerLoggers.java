package io.highwater.broker.server.api.topic;

import io.highwater.broker.core.controller.config.ConfigSource;
import io.highwater.broker.core.controller.image.ConfigResource;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.DescribeConfigsRequest.DescribeConfigsResource;
import io.highwater.broker.protocol.message.DescribeConfigsResponse.DescribeConfigsResourceResult;
import io.highwater.broker.protocol.message.DescribeConfigsResponse.DescribeConfigsResult;
import io.highwater.broker.protocol.message.IncrementalAlterConfigsRequest;
import io.highwater.broker.protocol.message.IncrementalAlterConfigsRequest.AlterConfigsResource;
import io.highwater.broker.protocol.message.IncrementalAlterConfigsRequest.AlterableConfig;
import io.highwater.broker.protocol.message.IncrementalAlterConfigsResponse;
import io.highwater.broker.protocol.message.IncrementalAlterConfigsResponse.AlterConfigsResourceResponse;
import io.highwater.broker.server.logging.LineLoggers;
import io.highwater.broker.server.logging.LogLevel;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/// Exposes this node's log levels as a BROKER_LOGGER config resource. Changes are local to the node and last until it
/// stops. Source: KIP-412.
public final class BrokerLoggers {
    private static final byte SET = 0;
    private static final byte DELETE = 1;

    private final int nodeId;

    public BrokerLoggers(int nodeId) {
        this.nodeId = nodeId;
    }

    private record Refusal(ErrorCode error, String message) {}

    /// Whether all resources of a request are loggers.
    static boolean areAllMeant(IncrementalAlterConfigsRequest request) {
        return !request.resources().isEmpty()
                && request.resources().stream().allMatch(resource -> isLogger(resource.resourceType()));
    }

    static boolean isLogger(byte type) {
        return ConfigResource.Type.of(type) == ConfigResource.Type.BROKER_LOGGER;
    }

    // ---- describe

    DescribeConfigsResult describe(DescribeConfigsResource wanted) {
        var result =
                new DescribeConfigsResult().resourceType(wanted.resourceType()).resourceName(wanted.resourceName());
        var refusal = refuse(wanted.resourceName());
        if (refusal.isPresent()) {
            return result.errorCode(refusal.get().error().code())
                    .errorMessage(refusal.get().message());
        }
        var names = wanted.configurationKeys();
        loggers().map(LineLoggers::levels).orElse(Map.of()).forEach((name, level) -> {
            if (names == null || names.isEmpty() || names.contains(name)) {
                result.configs()
                        .add(new DescribeConfigsResourceResult()
                                .name(name)
                                .value(level.name())
                                .configSource(ConfigSource.DYNAMIC_BROKER_LOGGER_CONFIG.id()));
            }
        });
        return result;
    }

    // ---- alter

    /// Applies either all log level changes of a resource or none.
    IncrementalAlterConfigsResponse alter(IncrementalAlterConfigsRequest request) {
        var response = new IncrementalAlterConfigsResponse();
        for (AlterConfigsResource wanted : request.resources()) {
            var refusal = refuse(wanted.resourceName()).or(() -> refuse(wanted.configs()));
            if (refusal.isEmpty() && !request.validateOnly()) {
                loggers().ifPresent(loggers -> wanted.configs().forEach(change -> apply(loggers, change)));
            }
            response.responses()
                    .add(new AlterConfigsResourceResponse()
                            .resourceType(wanted.resourceType())
                            .resourceName(wanted.resourceName())
                            .errorCode(refusal.map(Refusal::error)
                                    .orElse(ErrorCode.NONE)
                                    .code())
                            .errorMessage(refusal.map(Refusal::message).orElse(null)));
        }
        return response;
    }

    private static void apply(LineLoggers loggers, AlterableConfig change) {
        level(change).ifPresentOrElse(level -> loggers.set(change.name(), level), () -> loggers.unset(change.name()));
    }

    private static Optional<LogLevel> level(AlterableConfig change) {
        return change.configOperation() == SET
                ? Optional.ofNullable(change.value()).flatMap(LogLevel::named)
                : Optional.empty();
    }

    // ---- validation

    private Optional<Refusal> refuse(String name) {
        if (name.equals(Integer.toString(nodeId))) {
            return Optional.empty();
        }
        return refuse(
                ErrorCode.INVALID_REQUEST,
                "This is node %s; its loggers are those of '%s', not of '%s'. Ask each node for its own."
                        .formatted(nodeId, nodeId, name));
    }

    private static Optional<Refusal> refuse(List<AlterableConfig> changes) {
        var loggers = loggers();
        if (loggers.isEmpty()) {
            return refuse(
                    ErrorCode.INVALID_REQUEST,
                    "The application that embeds this broker decides what is logged; change it there.");
        }
        var names = new HashSet<String>();
        for (AlterableConfig change : changes) {
            var refusal = names.add(change.name())
                    ? refuse(loggers.get(), change)
                    : refuse(
                            ErrorCode.INVALID_REQUEST,
                            "%s is changed more than once in one request.".formatted(change.name()));
            if (refusal.isPresent()) {
                return refusal;
            }
        }
        return Optional.empty();
    }

    private static Optional<Refusal> refuse(LineLoggers loggers, AlterableConfig change) {
        String name = change.name();
        if (!loggers.has(name)) {
            return refuse(
                    ErrorCode.INVALID_CONFIG,
                    "There is no logger '%s'. Describe the node's loggers to see them; '%s' stands for all."
                            .formatted(name, LineLoggers.ROOT));
        }
        return switch (change.configOperation()) {
            case SET ->
                level(change).isPresent()
                        ? Optional.empty()
                        : refuse(
                                ErrorCode.INVALID_CONFIG,
                                "The logger %s cannot be set to '%s'; levels are %s."
                                        .formatted(name, change.value(), List.of(LogLevel.values())));
            case DELETE ->
                name.equals(LineLoggers.ROOT)
                        ? refuse(
                                ErrorCode.INVALID_REQUEST,
                                "The level of '%s' cannot be taken away; set another one.".formatted(name))
                        : Optional.empty();
            default ->
                refuse(
                        ErrorCode.INVALID_REQUEST,
                        "The level of the logger %s is not a list, so it does not support APPEND or SUBTRACT."
                                .formatted(name));
        };
    }

    private static Optional<Refusal> refuse(ErrorCode error, String message) {
        return Optional.of(new Refusal(error, message));
    }

    private static Optional<LineLoggers> loggers() {
        return LoggerFactory.getILoggerFactory() instanceof LineLoggers loggers
                ? Optional.of(loggers)
                : Optional.empty();
    }
}
