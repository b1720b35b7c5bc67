package io.highwater.examples.cards;

import io.highwater.examples.cards.TicketSaga.Purchase;
import io.highwater.saga.SagaResult;
import io.highwater.saga.Sagas;
import io.highwater.saga.engine.SagaStatus;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/// Answers a purchase with the outcome of its saga.
@RestController
class TicketController {
    /// Less than Tomcat's 30 s for an asynchronous request.
    private static final Duration WAIT = Duration.ofSeconds(20);

    private final Sagas sagas;

    TicketController(Sagas sagas) {
        this.sagas = sagas;
    }

    /// The client chooses the id, so it can repeat the request after a 202, on any instance.
    @PutMapping("/purchases/{id}")
    CompletableFuture<ResponseEntity<String>> buy(@PathVariable UUID id, @RequestBody Purchase purchase) {
        var saga = sagas.startIfAbsent(TicketSaga.TYPE, id.toString(), purchase);
        return sagas.whenEnded(saga.sagaId(), Purchase.class, WAIT)
                .thenApply(end -> answer(purchase, end))
                .exceptionallyCompose(e -> e.getCause() instanceof TimeoutException
                        ? CompletableFuture.completedFuture(
                                ResponseEntity.accepted().body("PENDING"))
                        : CompletableFuture.failedFuture(e));
    }

    private static ResponseEntity<String> answer(Purchase purchase, SagaResult<Purchase> end) {
        if (!end.data().equals(purchase)) {
            return ResponseEntity.unprocessableContent().body("ID_OF_ANOTHER_PURCHASE");
        }
        return end.status() == SagaStatus.COMPLETED
                ? ResponseEntity.ok(purchase.seat())
                : ResponseEntity.status(HttpStatus.CONFLICT).body(end.failure().reason());
    }
}
