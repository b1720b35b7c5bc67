package io.highwater.ledger;

import io.highwater.contracts.MessageType;
import io.highwater.contracts.inventory.InventoryCommand;
import io.highwater.contracts.inventory.InventoryReply;
import io.highwater.contracts.orders.OrderCommand;
import io.highwater.contracts.orders.OrderEvent;
import io.highwater.contracts.payments.PaymentCommand;
import io.highwater.contracts.payments.PaymentReply;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;

/// An event, command or reply as recorded in the Kafka log.
///
/// @param type the message type, such as `OrderPlaced.v1`
/// @param causationId the id of the message that caused this one; empty if there is none
/// @param payload the JSON payload
public record LoggedMessage(UUID id, String type, String causationId, Instant time, String payload) {
    private static final Map<String, Class<?>> CLASSES = Stream.of(
                    OrderEvent.class,
                    OrderCommand.class,
                    InventoryCommand.class,
                    InventoryReply.class,
                    PaymentCommand.class,
                    PaymentReply.class)
            .flatMap(family -> Stream.of(family.getPermittedSubclasses()))
            .collect(Collectors.toUnmodifiableMap(
                    type -> type.getAnnotation(MessageType.class).value(), type -> type));

    /// Returns whether this message is a `kind`: a saga message class, or its sealed interface.
    public boolean is(Class<?> kind) {
        var own = CLASSES.get(type);
        return own != null && kind.isAssignableFrom(own);
    }

    /// Decodes the payload.
    ///
    /// @throws IllegalArgumentException if the message is not of that kind, or cannot be decoded
    public <T> T as(Class<T> kind) {
        try {
            var body = is(kind) ? LedgerJson.MESSAGES.readValue(payload, CLASSES.get(type)) : null;
            if (body == null) {
                throw new IllegalArgumentException("the message %s is not a %s".formatted(id, kind.getSimpleName()));
            }
            return kind.cast(body);
        } catch (JacksonException e) {
            throw new IllegalArgumentException("the message %s is not a valid %s".formatted(id, type), e);
        }
    }
}
