package io.highwater.console.shop.orders;

import io.highwater.console.access.Operator;
import io.highwater.console.reading.ProblemException;
import io.highwater.console.saga.Saga;
import io.highwater.console.saga.SagaClient;
import io.highwater.console.shop.Order;
import io.highwater.console.shop.OrderClient;
import io.highwater.console.shop.Shop;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;

/// Finds orders by order id, short id, user id, saga id or trace id. A user id can look like any of the others.
@Component
final class Search {
    private static final int PAGE = 20;
    private static final Pattern ID = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");
    private static final Pattern SHORT_ID = Pattern.compile("\\p{XDigit}{6}");
    private static final Pattern TRACE =
            Pattern.compile("(?:00-)?(\\p{XDigit}{32})(?:-\\p{XDigit}{16}-\\p{XDigit}{2})?");

    private final OrderClient orders;
    private final SagaClient sagas;

    /// @param otherSagas matching sagas that do not belong to an order
    /// @param isCut whether more orders match but cannot be paged to
    record Result(
            List<Order> orders,
            List<Saga> otherSagas,
            @Nullable String nextCursor,
            boolean isCut) {
        static final Result NOTHING = new Result(List.of(), null);

        Result(List<Order> orders, @Nullable String nextCursor) {
            this(orders, List.of(), nextCursor, false);
        }
    }

    Search(OrderClient orders, SagaClient sagas) {
        this.orders = orders;
        this.sagas = sagas;
    }

    /// @param text the search term; empty for all orders
    Result find(Operator operator, String text, String cursor) {
        Result ofUser = ofUser(operator, text, cursor);
        if (!ofUser.orders.isEmpty()) {
            return ofUser;
        }
        if (SHORT_ID.matcher(text).matches()) {
            OrderClient.Page page = orders.byShortId(operator, text, cursor, PAGE);
            return new Result(page.orders(), page.nextCursor());
        }
        var trace = TRACE.matcher(text.toLowerCase(Locale.ROOT));
        if (trace.matches()) {
            return ofSagas(operator, sagas.find(operator, Shop.SAGAS, Map.of("traceId", trace.group(1))));
        }
        return ID.matcher(text).matches() ? byId(operator, UUID.fromString(text)) : Result.NOTHING;
    }

    Result inStatus(Operator operator, String status, String cursor) {
        OrderClient.Page page = orders.inStatus(operator, status, cursor, PAGE);
        return new Result(page.orders(), page.nextCursor());
    }

    private Result ofUser(Operator operator, String userId, String cursor) {
        // The service rejects a string that is not a valid user id. For a search, that is just no match.
        return unless(HttpStatus.BAD_REQUEST, () -> orders.list(operator, userId, cursor, PAGE))
                .map(page -> new Result(page.orders(), page.nextCursor()))
                .orElse(Result.NOTHING);
    }

    private Result ofSagas(Operator operator, SagaClient.Page<Saga> found) {
        return new Result(
                found.items().stream()
                        .filter(Search::isAboutOrder)
                        .map(saga -> UUID.fromString(saga.businessKey()))
                        .distinct()
                        .flatMap(id -> order(operator, id).stream())
                        .toList(),
                found.items().stream().filter(saga -> !isAboutOrder(saga)).toList(),
                null,
                found.hasMore());
    }

    private static boolean isAboutOrder(Saga saga) {
        return Shop.isAboutOrder(saga.service(), saga.type());
    }

    private Result byId(Operator operator, UUID id) {
        return order(operator, id)
                .map(order -> new Result(List.of(order), null))
                .or(() -> unless(HttpStatus.NOT_FOUND, () -> sagas.get(operator, id))
                        .map(saga -> ofSagas(operator, new SagaClient.Page<>(List.of(saga), false))))
                .orElse(Result.NOTHING);
    }

    private Optional<Order> order(Operator operator, UUID id) {
        return unless(HttpStatus.NOT_FOUND, () -> orders.get(operator, id));
    }

    private static <T> Optional<T> unless(HttpStatus refusal, Supplier<T> read) {
        try {
            return Optional.of(read.get());
        } catch (ProblemException e) {
            if (e.status().isSameCodeAs(refusal)) {
                return Optional.empty();
            }
            throw e;
        }
    }
}
