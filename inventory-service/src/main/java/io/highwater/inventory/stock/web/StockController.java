package io.highwater.inventory.stock.web;

import io.highwater.inventory.stock.Reservation;
import io.highwater.inventory.stock.ReservationRepository;
import io.highwater.inventory.stock.Stock;
import io.highwater.inventory.stock.StockCountService;
import io.highwater.inventory.stock.StockCountService.Result;
import io.highwater.inventory.stock.StockRepository;
import io.highwater.outbox.web.Between;
import io.highwater.outbox.web.EntityTags;
import io.highwater.outbox.web.RefusedRequestException;
import io.highwater.outbox.web.Violation;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.springframework.data.domain.Limit;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/// REST endpoints for the stock of items and the reservations of orders.
@RestController
class StockController {
    private static final int MAX_ON_HAND = 1_000_000_000;
    private static final int MAX_PAGE = 10_000;
    private static final String SKU = "^[A-Za-z0-9._-]{1,64}$";
    private static final String SKU_OR_NONE = "^[A-Za-z0-9._-]{0,64}$";
    private static final String NO_SKU = "must be 1 to 64 letters, digits or . _ -";

    private final StockRepository stocks;
    private final ReservationRepository reservations;
    private final StockCountService stockCounts;

    StockController(StockRepository stocks, ReservationRepository reservations, StockCountService stockCounts) {
        this.stocks = stocks;
        this.reservations = reservations;
        this.stockCounts = stockCounts;
    }

    /// Returns a page of items, with a `Link` header for the next page.
    @GetMapping("/stock")
    ResponseEntity<List<StockResource>> page(
            @RequestParam(name = "after", defaultValue = "") @Pattern(regexp = SKU_OR_NONE, message = NO_SKU)
                    String sku,
            @RequestParam(defaultValue = "" + MAX_PAGE) @Between(min = 1, max = MAX_PAGE) int limit) {
        var page = stocks.findBySkuGreaterThanOrderBySku(sku, Limit.of(limit));
        var answer = ResponseEntity.ok();
        if (page.size() == limit) {
            answer.header(
                    HttpHeaders.LINK,
                    "</stock?after=%s&limit=%s>; rel=\"next\""
                            .formatted(page.getLast().sku(), limit));
        }
        return answer.body(page.stream().map(StockResource::of).toList());
    }

    @GetMapping("/stock/{sku}")
    ResponseEntity<StockResource> find(@PathVariable @Pattern(regexp = SKU, message = NO_SKU) String sku) {
        return stocks.findById(sku)
                .map(StockController::answer)
                .orElseThrow(() ->
                        new RefusedRequestException(HttpStatus.NOT_FOUND, new Violation("sku", "is not known", sku)));
    }

    @PutMapping("/stock/{sku}")
    ResponseEntity<StockResource> count(
            @Valid @RequestBody CountRequest request,
            @PathVariable @Pattern(regexp = SKU, message = NO_SKU) String sku,
            @RequestHeader(name = "If-Match", defaultValue = "") String ifMatch) {
        int onHand = request.onHand();
        return switch (stockCounts.count(sku, onHand, stock -> EntityTags.allow(ifMatch, version(stock)))) {
            case Result.Stored(Stock stock) -> answer(stock);
            case Result.Changed() -> throw EntityTags.refusal(ifMatch);
            case Result.BelowReserved(int reserved) ->
                throw new RefusedRequestException(
                        HttpStatus.CONFLICT,
                        new Violation(
                                "onHand",
                                "must be at least %s: that quantity is reserved for orders".formatted(reserved),
                                onHand));
        };
    }

    private static ResponseEntity<StockResource> answer(Stock stock) {
        return ResponseEntity.ok().eTag(version(Optional.of(stock))).body(StockResource.of(stock));
    }

    /// Returns the ETag, which changes whenever a quantity in the response does.
    private static String version(Optional<Stock> stock) {
        return stock.map(it -> "%s-%s-%s".formatted(it.onHand(), it.reserved(), it.shipped()))
                .orElse(EntityTags.ABSENT);
    }

    @GetMapping("/reservations/{orderId}")
    ReservationResource reservation(@PathVariable UUID orderId) {
        return reservations
                .findByOrderId(orderId)
                .map(ReservationResource::of)
                .orElseThrow(() -> new RefusedRequestException(
                        HttpStatus.NOT_FOUND, new Violation("orderId", "has no reservation", orderId)));
    }

    /// Request body of `PUT /stock/{sku}`.
    record CountRequest(
            @NotNull(message = "must be between 0 and " + MAX_ON_HAND) @Between(min = 0, max = MAX_ON_HAND)
            Integer onHand) {}

    record StockResource(String sku, int onHand, int reserved, int available, long shipped) {
        static StockResource of(Stock stock) {
            return new StockResource(stock.sku(), stock.onHand(), stock.reserved(), stock.available(), stock.shipped());
        }
    }

    record ReservationResource(UUID orderId, UUID sagaId, Reservation.State state, Map<String, Integer> quantities) {
        static ReservationResource of(Reservation reservation) {
            return new ReservationResource(
                    reservation.orderId(), reservation.sagaId(), reservation.state(), reservation.quantities());
        }
    }
}
