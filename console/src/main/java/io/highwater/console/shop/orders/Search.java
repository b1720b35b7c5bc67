package io.highwater.console.shop.orders;

import io.highwater.catalog.ServiceCatalog;
import io.highwater.console.access.Operator;
import io.highwater.console.chain.ChainQuery;
import io.highwater.console.reading.ProblemException;
import io.highwater.console.reading.Reading;
import io.highwater.console.reading.Readings;
import io.highwater.console.saga.SagaClient;
import io.highwater.console.saga.SagaSummary;
import io.highwater.console.shop.Order;
import io.highwater.console.shop.OrderClient;
import io.highwater.console.shop.OrderClient.Page;
import io.highwater.console.shop.Shop;
import io.highwater.console.web.PageExtension;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;

/// Finds orders by order id, short id, user id, saga id or trace id, and adds them to the search page. A user id can
/// look like any of the others.
@Component
final class Search implements PageExtension {
    private static final int PAGE = 20;
    private static final Pattern ID = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");
    private static final Pattern SHORT_ID = Pattern.compile("\\p{XDigit}{6}");
    private static final Pattern TRACE_ID = Pattern.compile("\\p{XDigit}{32}");
    private static final Page NOTHING = new Page(List.of(), null);

    private final OrderClient orders;
    private final SagaClient sagas;
    private final Readings readings;

    Search(OrderClient orders, SagaClient sagas, Readings readings) {
        this.orders = orders;
        this.sagas = sagas;
        this.readings = readings;
    }

    @Override
    public Map<String, Object> values(String template, Operator operator, Map<String, ?> model) {
        return template.equals("search") && ServiceCatalog.current().has(Shop.ORDERS)
                ? Map.of("foundOrders", start(operator, String.valueOf(model.get("q")), ""))
                : Map.of();
    }

    /// @param text the search term; empty for all orders
    Reading<Page> start(Operator operator, String text, String cursor) {
        return readings.start(() -> find(operator, ChainQuery.idIn(text), cursor), "search", text, cursor);
    }

    private Page find(Operator operator, String text, String cursor) {
        // The service rejects a string that is not a valid user id. For a search, that is just no match.
        Page ofUser = ProblemException.unless(HttpStatus.BAD_REQUEST, () -> orders.list(operator, text, cursor, PAGE))
                .orElse(NOTHING);
        if (!ofUser.orders().isEmpty()) {
            return ofUser;
        }
        if (SHORT_ID.matcher(text).matches()) {
            return orders.byShortId(operator, text, cursor, PAGE);
        }
        if (ID.matcher(text).matches()) {
            return order(operator, text)
                    .map(order -> new Page(List.of(order), null))
                    .orElseGet(() -> ofSagas(operator, text, cursor));
        }
        return TRACE_ID.matcher(text).matches() ? ofSagas(operator, text, cursor) : NOTHING;
    }

    private Page ofSagas(Operator operator, String id, String cursor) {
        var found = sagas.list(operator, Shop.SAGAS, Map.of("search", id, "cursor", cursor), PAGE);
        return new Page(
                found.items().stream()
                        .filter(saga -> Shop.isAboutOrder(saga.service(), saga.type()))
                        .map(SagaSummary::businessKey)
                        .distinct()
                        .flatMap(orderId -> order(operator, orderId).stream())
                        .toList(),
                found.hasMore() ? found.items().getLast().sagaId().toString() : null);
    }

    private Optional<Order> order(Operator operator, String id) {
        return ProblemException.unless(HttpStatus.NOT_FOUND, () -> orders.get(operator, UUID.fromString(id)));
    }
}
