package io.highwater.inventory.stock.messaging;

import static java.util.stream.Collectors.toMap;

import io.highwater.contracts.Topics;
import io.highwater.contracts.inventory.ReleaseStock;
import io.highwater.contracts.inventory.ReserveStock;
import io.highwater.contracts.inventory.ReturnStock;
import io.highwater.contracts.inventory.StockLine;
import io.highwater.contracts.orders.OrderShipped;
import io.highwater.inventory.stock.ReservationRequest;
import io.highwater.inventory.stock.ReservationService;
import org.springframework.kafka.annotation.KafkaHandler;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

/// Receives saga commands and the events of shipped orders. A repeated command gets the stored reply again.
@Component
@KafkaListener(
        groupId = "inventory-service",
        topics = {Topics.INVENTORY_COMMANDS, Topics.ORDERS_EVENTS})
class InventoryListener {
    private final ReservationService reservationService;

    InventoryListener(ReservationService reservationService) {
        this.reservationService = reservationService;
    }

    @KafkaHandler
    void on(ReserveStock command) {
        var quantities = command.lines().stream().collect(toMap(StockLine::sku, StockLine::quantity, Math::addExact));
        reservationService.reserve(command.sagaId(), command.orderId(), new ReservationRequest(quantities));
    }

    @KafkaHandler
    void on(ReleaseStock command) {
        reservationService.release(command.sagaId(), command.orderId());
    }

    @KafkaHandler
    void on(ReturnStock command) {
        reservationService.restock(command.sagaId(), command.orderId());
    }

    @KafkaHandler
    void on(OrderShipped event) {
        reservationService.ship(event.orderId());
    }
}
