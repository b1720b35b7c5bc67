package io.highwater.insights.web;

import io.highwater.insights.projection.UnavailableException;
import io.highwater.insights.query.Queries;
import io.highwater.insights.query.Share;
import io.highwater.insights.query.ShareRequest;
import io.highwater.rest.Caller;
import java.util.Objects;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/// What the instances ask each other, with the token of their caller.
@RestController
class SharesController {
    private final Queries queries;

    SharesController(Queries queries) {
        this.queries = queries;
    }

    @PostMapping(ShareRequest.PATH)
    Share share(@RequestBody ShareRequest request) {
        Caller caller = Caller.current();
        request.question().openOrders().ifPresent(page -> {
            caller.own(page.userId());
            InsightsController.require(page.limit() <= InsightsController.MAX_LIMIT + 1, "limit is too high");
        });
        InsightsController.require(
                request.partitions().stream().allMatch(Objects::nonNull), "partitions must be numbers");
        Share share =
                queries.askHere(request).orElseThrow(() -> new UnavailableException("these partitions are not here"));
        return caller.customer().isPresent() ? share.onlyOpenOrders() : share;
    }
}
