package io.highwater.console.shop;

import io.highwater.catalog.ServiceCatalog;
import io.highwater.console.page.map.Providers;
import io.highwater.console.reading.Readings;
import io.highwater.console.saga.SagaLinks;
import io.highwater.console.service.ServiceClients;
import io.highwater.console.web.PageExtension;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// Defines the shop's service names, their clients and the shop's extensions to the other pages.
@Configuration(proxyBeanMethods = false)
public class Shop {
    public static final String ORDERS = "order-service";
    public static final String SAGAS = "saga-orchestrator";
    public static final String NOTIFICATIONS = "notification-service";
    public static final String INSIGHTS = "order-insights";

    private static final int LATEST_ORDERS = 8;

    Shop() {}

    /// Whether a saga belongs to an order. Checks the service too, because another one may use the same saga types.
    public static boolean isAboutOrder(String service, String sagaType) {
        return service.equals(SAGAS)
                && ServiceCatalog.current().has(ORDERS)
                && (sagaType.equals("order") || sagaType.equals("return"));
    }

    @Bean
    OrderClient orderService(ServiceClients clients) {
        return clients.client(OrderClient.class, ORDERS, "");
    }

    @Bean
    NotificationClient.Api notificationService(ServiceClients clients) {
        return clients.client(NotificationClient.Api.class, NOTIFICATIONS, "");
    }

    @Bean
    InsightsClient orderInsights(ServiceClients clients) {
        return clients.client(InsightsClient.class, INSIGHTS, "");
    }

    @Bean
    Providers providers() {
        return new Providers(NOTIFICATIONS);
    }

    @Bean
    SagaLinks orderPages() {
        return (service, type, key) -> isAboutOrder(service, type) ? Optional.of("/orders/" + key) : Optional.empty();
    }

    @Bean
    PageExtension shopSlots(OrderClient orders, Readings readings) {
        return (template, operator, _) -> {
            var catalog = ServiceCatalog.current();
            var values = new HashMap<String, Object>(
                    Map.of("hasOrders", catalog.has(ORDERS), "hasInsights", catalog.has(INSIGHTS)));
            if (catalog.has(ORDERS) && template.equals("break")) {
                values.put(
                        "latest", readings.start(() -> orders.list(operator, "", "", LATEST_ORDERS), "latest orders"));
            }
            return values;
        };
    }
}
