package io.highwater.examples.trips;

import io.highwater.examples.trips.Messages.Approved;
import io.highwater.examples.trips.Messages.Denied;
import io.highwater.saga.SagaEnded;
import io.highwater.saga.Sagas;
import io.highwater.saga.engine.ForEach;
import io.highwater.saga.engine.SagaStatus;
import java.util.List;
import java.util.UUID;
import org.springframework.context.event.EventListener;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;

/// REST endpoints to book a trip, approve it and query its status.
@RestController
class TripController {
    private final Sagas sagas;
    private final JdbcClient jdbc;

    TripController(Sagas sagas, JdbcClient jdbc) {
        this.sagas = sagas;
        this.jdbc = jdbc;
    }

    /// Stores the trip and starts its saga. The row, the saga and its first commands are committed together.
    @PostMapping("/trips")
    @Transactional
    String book(
            @RequestParam(defaultValue = "") List<String> via,
            @RequestParam String destination,
            @RequestParam long priceCents) {
        if (via.size() >= ForEach.MAX_ELEMENTS) {
            throw new ResponseStatusException(HttpStatus.BAD_REQUEST, "via names too many towns");
        }
        var trip = Trip.of(UUID.randomUUID().toString(), via, destination, priceCents);
        jdbc.sql("INSERT INTO trip VALUES (?, 'PENDING')").param(trip.id()).update();
        sagas.start(TripSagas.TYPE, trip.id(), trip);
        return trip.id();
    }

    /// Signals the decision to the saga. The signal may arrive before the bookings are complete.
    @PostMapping("/trips/{id}/approval")
    ResponseEntity<String> decide(@PathVariable UUID id, @RequestParam boolean granted) {
        return sagas.signal(TripSagas.TYPE, id.toString(), granted ? new Approved() : new Denied())
                ? ResponseEntity.accepted().build()
                : ResponseEntity.status(HttpStatus.CONFLICT).body("No such trip waits for an approval.");
    }

    @GetMapping("/trips/{id}")
    ResponseEntity<String> status(@PathVariable UUID id) {
        return ResponseEntity.of(jdbc.sql("SELECT status FROM trip WHERE id = ?")
                .param(id.toString())
                .query(String.class)
                .optional());
    }

    /// Runs in the transaction that ends the saga.
    @EventListener
    void on(SagaEnded saga) {
        var status = saga.status() == SagaStatus.COMPLETED
                ? "BOOKED"
                : saga.failure().reason();
        jdbc.sql("UPDATE trip SET status = ? WHERE id = ?")
                .params(status, saga.businessKey())
                .update();
    }
}
