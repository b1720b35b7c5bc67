package io.highwater.insights.web;

import io.highwater.insights.query.InsightsQuery;
import io.highwater.insights.query.InteractiveQueryService;
import io.highwater.insights.query.QueryResult;
import io.highwater.insights.topology.StateStores;
import io.highwater.insights.web.Responses.Item;
import io.highwater.insights.web.Responses.Listing;
import io.highwater.insights.web.Responses.Minute;
import io.highwater.insights.web.Responses.OpenOrder;
import io.highwater.insights.web.Responses.Outcome;
import io.highwater.insights.web.Responses.Overview;
import io.highwater.rest.Caller;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.Optional;
import java.util.UUID;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;

/// Serves the statistics of orders, sales and sagas. Any instance responds with the data of all partitions.
@RestController
@RequestMapping("/insights")
class InsightsController {
    static final int MAX_LIMIT = 1_000;

    private static final String LIMIT = "limit must be from 1 to " + MAX_LIMIT;

    private final InteractiveQueryService queries;

    InsightsController(InteractiveQueryService queries) {
        this.queries = queries;
    }

    @GetMapping
    Overview overview(@RequestHeader Optional<String> authorization) throws InterruptedException {
        return Overview.of(queries.ask(Overview.question(), authorization));
    }

    @GetMapping("/minutes")
    Listing<Minute> minutes(
            @RequestParam Optional<Instant> from,
            @RequestParam Optional<Instant> to,
            @RequestHeader Optional<String> authorization)
            throws InterruptedException {
        InsightsQuery.Span hour = Responses.lastHour();
        Instant first = from.map(time -> time.truncatedTo(ChronoUnit.MINUTES)).orElse(hour.from());
        Instant last = to.filter(hour.to()::isAfter).orElse(hour.to());
        require(
                first.isAfter(hour.from().minus(StateStores.MINUTES_KEPT)),
                "from must be within the last 7 days; older minutes are not kept");
        require(!first.isAfter(last), "from must not be after to, or in the future");
        return Listing.of(
                queries.ask(InsightsQuery.TOTALS.withMinutes(new InsightsQuery.Span(first, last)), authorization),
                Minute::all);
    }

    @GetMapping("/best-sellers")
    Listing<Item> bestSellers(
            @RequestParam(defaultValue = "10") @Min(value = 1, message = LIMIT) @Max(value = MAX_LIMIT, message = LIMIT)
                    int limit,
            @RequestHeader Optional<String> authorization)
            throws InterruptedException {

        return Listing.of(
                queries.ask(InsightsQuery.TOTALS.withPieces(Responses.lastHour()), authorization),
                sum -> Item.best(sum, limit));
    }

    @GetMapping("/sagas")
    Listing<Outcome> sagas(@RequestHeader Optional<String> authorization) throws InterruptedException {
        return Listing.of(queries.ask(InsightsQuery.TOTALS, authorization), Outcome::all);
    }

    @GetMapping("/customers/{userId}/open-orders")
    Listing<OpenOrder> openOrders(
            @PathVariable String userId,
            @RequestParam Optional<UUID> cursor,
            @RequestParam(defaultValue = "100")
                    @Min(value = 1, message = LIMIT)
                    @Max(value = MAX_LIMIT, message = LIMIT)
                    int limit,
            @RequestHeader Optional<String> authorization)
            throws InterruptedException {

        var page = new InsightsQuery.Page(Caller.current().own(userId), cursor, limit + 1);
        QueryResult result = queries.ask(InsightsQuery.TOTALS.withOpenOrders(page), authorization);
        var orders = result.sum().openOrders().stream()
                .sorted(Comparator.comparing(order -> order.orderId().toString()))
                .limit(limit)
                .map(OpenOrder::of)
                .toList();
        boolean hasMore = result.sum().openOrders().size() > limit;
        return new Listing<>(
                result.generation(),
                orders,
                hasMore ? Optional.of(orders.getLast().orderId()) : Optional.empty(),
                result.warnings());
    }

    static void require(boolean holds, String rule) {
        if (!holds) {
            throw new ResponseStatusException(HttpStatus.BAD_REQUEST, rule);
        }
    }
}
