package io.highwater.outbox.consume;

import io.highwater.outbox.Envelope;
import io.highwater.outbox.MessageTypes;
import io.highwater.outbox.consume.internal.decode.Routes;
import io.highwater.outbox.consume.internal.decode.Routes.Route;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// A bean that declares the topics and handlers of one consumer group, for listeners that are assembled in code. A
/// class with a `@KafkaListener` is equivalent.
///
/// ```java
/// @Bean
/// Subscription inventorySubscription(ReserveStockHandler reserve, ShippedOrders shipped) {
///     return Subscription.of("inventory-service")
///             .onEvery(Topics.INVENTORY_COMMANDS, ReserveStock.class, reserve)
///             .on(Topics.ORDERS_EVENTS, OrderShipped.class, shipped)
///             .build();
/// }
/// ```
///
/// Types without a handler are meant for other consumers, and skipped. An unknown major version of a handled type
/// fails.
///
/// @deprecated Use a `@KafkaListener`, or a [Receiver] where the messages are known only at run time.
@Deprecated
public final class Subscription {
    private final String consumer;
    private final Map<Address, Handling<?>> handlings;
    private final Set<Address> names;

    private Subscription(String consumer, Map<Address, Handling<?>> handlings) {
        this.consumer = consumer;
        this.handlings = Map.copyOf(handlings);
        this.names = handlings.keySet().stream()
                .map(address -> new Address(address.topic(), MessageTypes.nameOf(address.type())))
                .collect(Collectors.toUnmodifiableSet());
    }

    /// @param consumer the consumer group, which is also the consumer name in the inbox
    public static Builder of(String consumer) {
        return new Builder(consumer);
    }

    public String consumer() {
        return consumer;
    }

    public Set<String> topics() {
        return handlings.keySet().stream().map(Address::topic).collect(Collectors.toUnmodifiableSet());
    }

    Routes routes() {
        return new Routes() {
            @Override
            public Optional<Route> find(String topic, String type) {
                return route(topic, type);
            }

            @Override
            public Set<String> types(String topic) {
                return handlings.keySet().stream()
                        .filter(address -> address.topic().equals(topic))
                        .map(Address::type)
                        .collect(Collectors.toSet());
            }
        };
    }

    private Optional<Route> route(String topic, String type) {
        var handling = handlings.get(new Address(topic, type));
        if (handling == null && names.contains(new Address(topic, MessageTypes.nameOf(type)))) {
            throw Routes.unknownVersion(type);
        }
        return Optional.ofNullable(handling).map(Handling::route);
    }

    void handle(Object message, Envelope envelope) {
        Objects.requireNonNull(handlings.get(new Address(envelope.topic(), envelope.type())))
                .handle(message, envelope);
    }

    /// Builds a [Subscription] from its handlers.
    public static final class Builder {
        private final String consumer;
        private final Map<Address, Handling<?>> handlings = new HashMap<>();

        private Builder(String consumer) {
            this.consumer = consumer;
        }

        /// Adds a handler that is called once per message. The inbox drops redeliveries.
        public <T> Builder on(String topic, Class<T> type, MessageHandler<? super T> handler) {
            return add(topic, new Handling<>(type, handler, true));
        }

        /// Adds a handler for every delivery, such as an idempotent command handler that repeats its reply.
        public <T> Builder onEvery(String topic, Class<T> type, MessageHandler<? super T> handler) {
            return add(topic, new Handling<>(type, handler, false));
        }

        private Builder add(String topic, Handling<?> handling) {
            var type = MessageTypes.of(handling.type())
                    .orElseThrow(
                            () -> new IllegalArgumentException(handling.type().getName() + " carries no message type"));
            if (handlings.put(new Address(topic, type), handling) != null) {
                throw new IllegalArgumentException("two handlers for %s on %s".formatted(type, topic));
            }
            return this;
        }

        public Subscription build() {
            if (handlings.isEmpty()) {
                throw new IllegalStateException("%s subscribes to nothing".formatted(consumer));
            }
            return new Subscription(consumer, handlings);
        }
    }

    private record Address(String topic, String type) {}

    private record Handling<T>(Class<T> type, MessageHandler<? super T> handler, boolean once) {
        Route route() {
            return new Route(type, once);
        }

        void handle(Object message, Envelope envelope) {
            handler.handle(type.cast(message), envelope);
        }
    }
}
