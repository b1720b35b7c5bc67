package io.highwater.console.shop.attention;

import io.highwater.catalog.ServiceCatalog;
import io.highwater.console.access.Operator;
import io.highwater.console.flow.Diagnosis;
import io.highwater.console.flow.RootCause;
import io.highwater.console.page.attention.FindingSource;
import io.highwater.console.reading.Reading;
import io.highwater.console.reading.Readings;
import io.highwater.console.settings.ConsoleSettings;
import io.highwater.console.shop.NotificationClient;
import io.highwater.console.shop.Order;
import io.highwater.console.shop.OrderClient;
import io.highwater.console.shop.OrderSagas;
import io.highwater.console.shop.Shop;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Finds orders without a saga, and parked notifications.
@Component
final class ShopFindings implements FindingSource {
    private static final int PENDING_ORDERS = 100;
    private static final int CHECKED_ORDERS = 10;

    private final OrderClient orders;
    private final OrderSagas sagas;
    private final NotificationClient notifications;
    private final Readings readings;
    private final Duration tooLong;

    /// @param isCut whether older pending orders were not checked
    record Unstarted(List<Order> orders, boolean isCut) {}

    /// The shop's findings. A reading is null if its services are not in `services.yml`.
    record Found(
            @Nullable Reading<Unstarted> unstarted,
            @Nullable Reading<NotificationClient.Page> parked) implements Finding {
        @Override
        public long count() {
            var page = parked == null ? null : parked.content();
            var late = unstarted == null ? null : unstarted.content();
            return (late == null ? 0L : late.orders().size())
                    + (page == null ? 0 : page.items().size());
        }

        @Override
        public Object explainedBy(Diagnosis diagnosis) {
            record Explained(Found found, List<RootCause> beforeSaga) {}
            return new Explained(this, diagnosis.between(Shop.ORDERS, Shop.SAGAS));
        }
    }

    ShopFindings(
            OrderClient orders,
            OrderSagas sagas,
            NotificationClient notifications,
            Readings readings,
            ConsoleSettings settings) {
        this.orders = orders;
        this.sagas = sagas;
        this.notifications = notifications;
        this.readings = readings;
        this.tooLong = settings.attentionAfter();
    }

    @Override
    public Finding find(Operator operator) {
        var catalog = ServiceCatalog.current();
        return new Found(
                catalog.has(Shop.ORDERS) && catalog.has(Shop.SAGAS)
                        ? readings.latest(() -> withoutSaga(operator), "orders without a saga")
                        : null,
                catalog.has(Shop.NOTIFICATIONS)
                        ? readings.latest(() -> notifications.parked(operator, ""), "parked")
                        : null);
    }

    private Unstarted withoutSaga(Operator operator) {
        Instant limit = Instant.now().minus(tooLong);
        var pending = orders.inStatus(operator, "PENDING", "", PENDING_ORDERS);
        var late = pending.orders().stream()
                .filter(order -> order.isPending() && order.placedAt().isBefore(limit))
                .toList();
        return new Unstarted(
                late.stream()
                        .limit(CHECKED_ORDERS)
                        .filter(order -> !sagas.existsFor(operator, order.orderId()))
                        .toList(),
                late.size() > CHECKED_ORDERS || pending.nextCursor() != null);
    }
}
