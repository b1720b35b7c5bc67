package io.highwater.listeners;

import io.highwater.listeners.internal.retry.RetryPolicies;
import io.highwater.listeners.internal.retry.RetryPolicy;
import io.highwater.outbox.schema.SetupException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.NestedConfigurationProperty;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.kafka.listener.MessageListenerContainer;
import org.springframework.util.Assert;
import org.springframework.util.unit.DataSize;

/// Settings of typed listeners.
///
/// @param attempts Number of calls of a failing handler before the message goes to the dead letter topic.
/// @param backoff Back-off between the attempts.
/// @param notRetryableExceptions Exceptions that send a message to the dead letter topic without a retry.
/// @param outageExceptions Exceptions that indicate a server outage. The listener waits until the outage ends.
/// @param overrides Attempts, backoff, exceptions and concurrent keys of individual listeners, by id or group.
/// @param retryBuffer Heap per consumer for records that wait for a retry or for a worker. When it is full, the
///     partitions that fill it are paused.
/// @param concurrency Number of consumers per listener. They share its partitions.
/// @param concurrentKeys Number of keys that each consumer handles concurrently, each with a thread and, in a
///     transaction, a database connection. With 1, the records of a partition are handled in order.
/// @param handlerTimeout How long one handler may run before it is aborted. At least a second.
/// @param waitForOtherServers Whether a message waits while another server that its handler needs is down, such as an
///     HTTP service or a second database. Otherwise the outage uses up its attempts.
/// @param logFields Message fields that are put into the MDC while the message is handled.
/// @param correlationLogKey Key of the correlation id in the MDC.
/// @param createDeclaredTopics Whether the topics of all NewTopic beans are created as soon as a broker responds, not
///     only those that the listeners read.
/// @param topicCheckInterval Interval at which deleted topics are detected and recreated.
/// @param negotiateProtocol Whether consumers use group.protocol=consumer if the cluster supports it.
/// @param containerBeans Whether typed listeners use the beans that Spring Boot applies to its containers: filter,
///     interceptors, rebalance listener and observation convention.
@ConfigurationProperties("highwater.listener")
record ListenerSettings(
        @DefaultValue("16") int attempts,
        @DefaultValue @NestedConfigurationProperty BackOffSettings backoff,
        @DefaultValue List<Class<? extends Throwable>> notRetryableExceptions,
        @DefaultValue List<Class<? extends Throwable>> outageExceptions,
        @DefaultValue Map<String, OverrideSettings> overrides,
        @DefaultValue("8MB") DataSize retryBuffer,
        @DefaultValue("1") int concurrency,
        @DefaultValue("1") int concurrentKeys,
        @DefaultValue("1m") Duration handlerTimeout,
        @DefaultValue("true") boolean waitForOtherServers,
        @DefaultValue List<String> logFields,
        @DefaultValue("correlationId") String correlationLogKey,
        @DefaultValue("false") boolean createDeclaredTopics,
        @DefaultValue("20s") Duration topicCheckInterval,
        @DefaultValue("false") boolean negotiateProtocol,
        @DefaultValue("true") boolean containerBeans) {
    ListenerSettings {
        if (attempts < 1 || concurrency < 1) {
            throw new IllegalArgumentException("highwater.listener.attempts and concurrency must be at least 1");
        }
        Assert.isTrue(concurrentKeys >= 1, "highwater.listener.concurrent-keys must be at least 1");
        overrides.forEach((name, own) -> Assert.isTrue(
                own.concurrentKeys() == null || own.concurrentKeys() >= 1,
                "highwater.listener.overrides.%s.concurrent-keys must be at least 1".formatted(name)));
        if (retryBuffer.toBytes() < 1) {
            throw new IllegalArgumentException("highwater.listener.retry-buffer must be at least 1B");
        }
        if (handlerTimeout.toSeconds() < 1) {
            throw new IllegalArgumentException("highwater.listener.handler-timeout must be at least 1s");
        }
        logFields = List.copyOf(logFields);
    }

    int concurrentKeysOf(MessageListenerContainer container) {
        return RetryPolicies.overrideOf(container, overrides.keySet())
                .map(overrides::get)
                .map(OverrideSettings::concurrentKeys)
                .orElse(concurrentKeys);
    }

    /// @throws SetupException if a setting is invalid
    RetryPolicies retryPolicies() {
        var application =
                new OverrideSettings(attempts, backoff, notRetryableExceptions, outageExceptions, concurrentKeys);
        try {
            var defaults = application.toPolicy("highwater.listener", application);
            var policies = new HashMap<String, RetryPolicy>();
            overrides.forEach((name, own) ->
                    policies.put(name, own.toPolicy("highwater.listener.overrides." + name, application)));
            return new RetryPolicies(defaults, Map.copyOf(policies));
        } catch (IllegalArgumentException e) {
            throw new SetupException(e.getMessage() + ".", e);
        }
    }
}
