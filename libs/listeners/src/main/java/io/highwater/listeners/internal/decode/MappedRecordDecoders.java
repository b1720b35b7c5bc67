package io.highwater.listeners.internal.decode;

import io.highwater.listeners.internal.client.KafkaClients;
import io.highwater.listeners.internal.endpoint.ListenerDeclaration;
import io.highwater.listeners.internal.retry.RetryPolicies;
import io.highwater.listeners.internal.transaction.HandlerTimeout;
import io.highwater.outbox.consume.annotation.RecordMapping;
import io.highwater.outbox.internal.message.PayloadReader;
import io.highwater.outbox.schema.SetupException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.utils.Utils;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.kafka.listener.MessageListenerContainer;

/// Creates the decoders of listeners with a [RecordMapping], and closes their clients and deserializers.
///
/// Thread-safety: any thread.
public final class MappedRecordDecoders implements AutoCloseable {
    private final PayloadReader payloads;
    private final RetryPolicies policies;
    private final HandlerTimeout timeout;
    private final ConfigurableBeanFactory beans;
    private final Map<Map<String, Object>, PositionIds> positionIds = new ConcurrentHashMap<>();
    private final List<Deserializer<?>> deserializers = new CopyOnWriteArrayList<>();

    public MappedRecordDecoders(
            PayloadReader payloads, RetryPolicies policies, HandlerTimeout timeout, ConfigurableBeanFactory beans) {
        this.payloads = payloads;
        this.policies = policies;
        this.timeout = timeout;
        this.beans = beans;
    }

    /// @param listener a listener that has a mapping
    /// @param settings the settings of the container's consumers
    /// @throws SetupException if the mapping's deserializer cannot be found, created or configured
    public RecordDecoder create(
            ListenerDeclaration listener,
            MappedRoutes routes,
            MessageListenerContainer container,
            Map<String, Object> settings) {
        var annotation = listener.mapping().orElseThrow();
        var own = deserializerOf(listener, annotation, settings);
        if (own.isEmpty()) {
            routes.all().forEach(route -> route.requireDecodable(payloads, listener));
        }
        return new MappedRecordDecoder(
                Mapping.of(annotation, own.isEmpty(), beans::resolveEmbeddedValue),
                routes,
                own.map(deserializer -> new ValueDeserializer(
                        deserializer,
                        nameOf(annotation),
                        String.valueOf(container.getGroupId()),
                        policies.of(container),
                        timeout)),
                payloads,
                positionIds(settings));
    }

    /// Returns the [PositionIds] for a consumer's settings. Equal clusters and credentials share one admin client.
    public PositionIds positionIds(Map<String, Object> settings) {
        return positionIds.computeIfAbsent(KafkaClients.adminOf(settings), PositionIds::new);
    }

    private static String nameOf(RecordMapping annotation) {
        var bean = annotation.deserializerBean();
        return "the deserializer " + (bean.isEmpty() ? annotation.deserializer().getSimpleName() : bean);
    }

    private Optional<Deserializer<?>> deserializerOf(
            ListenerDeclaration listener, RecordMapping annotation, Map<String, Object> settings) {
        try {
            if (!annotation.deserializerBean().isEmpty()) {
                var name = String.valueOf(beans.resolveEmbeddedValue(annotation.deserializerBean()));
                return Optional.of(beans.getBean(name, Deserializer.class));
            }
            if (annotation.deserializer() == Deserializer.class) {
                return Optional.empty();
            }
            Deserializer<?> deserializer = BeanUtils.instantiateClass(annotation.deserializer());
            deserializers.add(deserializer);
            deserializer.configure(settings, false);
            return Optional.of(deserializer);
        } catch (RuntimeException e) {
            throw new SetupException(
                    "The typed listener %s cannot have the deserializer of its @RecordMapping: %s"
                            .formatted(listener, NestedExceptionUtils.getMostSpecificCause(e)),
                    e);
        }
    }

    @Override
    public void close() {
        positionIds.values().forEach(PositionIds::close);
        deserializers.forEach(deserializer -> Utils.closeQuietly(deserializer, "deserializer"));
    }
}
