package io.highwater.contracts.courier;

import io.highwater.contracts.MessageType;
import java.util.UUID;

/// The commands to the courier service, and its replies. Each is keyed by its saga id.
public final class Courier {
    public static final String COMMANDS = "courier_commands";

    @MessageType("BookCourier.v1")
    public record Book(UUID sagaId, UUID orderId, int pieces) {}

    @MessageType("CancelCourier.v1")
    public record Cancel(UUID sagaId, UUID orderId) {}

    public sealed interface Reply {}

    @MessageType("CourierBooked.v1")
    public record Booked(UUID orderId) implements Reply {}

    @MessageType("CourierRefused.v1")
    public record Refused(UUID orderId, String detail) implements Reply {}

    @MessageType("CourierCancelled.v1")
    public record Cancelled(UUID orderId) implements Reply {}

    private Courier() {}
}
