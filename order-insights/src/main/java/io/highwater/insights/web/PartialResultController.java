package io.highwater.insights.web;

import io.highwater.insights.projection.UnavailableException;
import io.highwater.insights.query.InteractiveQueryService;
import io.highwater.insights.query.PartialResult;
import io.highwater.insights.query.PartialResultRequest;
import io.highwater.rest.Caller;
import java.util.Objects;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/// Serves the queries of other instances, which forward their caller's token.
@RestController
class PartialResultController {
    private final InteractiveQueryService queries;

    PartialResultController(InteractiveQueryService queries) {
        this.queries = queries;
    }

    @PostMapping(PartialResultRequest.PATH)
    PartialResult share(@RequestBody PartialResultRequest request) {
        Caller caller = Caller.current();
        request.question().openOrders().ifPresent(page -> {
            caller.own(page.userId());
            InsightsController.require(page.limit() <= InsightsController.MAX_LIMIT + 1, "limit is too high");
        });
        InsightsController.require(
                request.partitions().stream().allMatch(Objects::nonNull), "partitions must be numbers");
        PartialResult partial =
                queries.askHere(request).orElseThrow(() -> new UnavailableException("these partitions are not here"));
        return caller.customer().isPresent() ? partial.onlyOpenOrders() : partial;
    }
}
