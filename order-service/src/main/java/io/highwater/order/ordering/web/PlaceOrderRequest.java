package io.highwater.order.ordering.web;

import io.highwater.order.ordering.OrderService;
import io.highwater.outbox.web.Between;
import io.highwater.outbox.web.UserId;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.util.List;
import java.util.Objects;

/// Body of `POST /orders`. Any field may be missing until the request is validated.
record PlaceOrderRequest(
        @NotNull @UserId String userId,

        @NotNull(message = LINES) @Size(min = 1, max = MAX_LINES, message = LINES)
        List<LineRequest> lines) {
    private static final int MAX_LINES = 50;
    private static final int MAX_QUANTITY = 1000;
    private static final String LINES = "must hold 1 to " + MAX_LINES + " lines";
    private static final String SKU = "must be 1 to 64 letters, digits or . _ -";

    record LineRequest(
            @NotNull(message = SKU) @Pattern(regexp = "^[A-Za-z0-9._-]{1,64}$", message = SKU)
            String sku,

            @NotNull(message = "must be between 1 and " + MAX_QUANTITY) @Between(min = 1, max = MAX_QUANTITY)
            Integer quantity) {
        @SuppressWarnings("NullAway") // the value that Jackson deserializes from {}
        private static final LineRequest EMPTY = new LineRequest(null, null);

        OrderService.Item item() {
            return new OrderService.Item(sku, quantity);
        }
    }

    /// The content of a valid request. The digest of its JSON is stored as an idempotency key's fingerprint.
    record Purchase(String userId, List<OrderService.Item> items) {}

    /// Replaces a null user or line with an empty one, so that validation reports the expected format.
    PlaceOrderRequest {
        userId = Objects.requireNonNullElse(userId, "");
        if (lines != null) {
            lines = lines.stream()
                    .map(line -> Objects.requireNonNullElse(line, LineRequest.EMPTY))
                    .toList();
        }
    }

    /// Returns the lines to validate, or none if there are too many: a megabyte holds 300,000 invalid lines.
    @DistinctSkus
    List<@Valid LineRequest> getLines() {
        return lines == null || lines.size() > MAX_LINES ? List.of() : lines;
    }

    /// Converts the request, which must be valid.
    Purchase purchase() {
        return new Purchase(userId, getLines().stream().map(LineRequest::item).toList());
    }
}
