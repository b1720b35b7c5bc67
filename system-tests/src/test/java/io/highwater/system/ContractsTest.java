package io.highwater.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.contracts.Topics;
import io.highwater.contracts.inventory.InventoryCommand;
import io.highwater.contracts.inventory.InventoryReply;
import io.highwater.contracts.inventory.StockChanged;
import io.highwater.contracts.notifications.DeliveryFailed;
import io.highwater.contracts.notifications.DeliveryParked;
import io.highwater.contracts.orders.OrderCommand;
import io.highwater.contracts.orders.OrderEvent;
import io.highwater.contracts.orders.ReviewRequested;
import io.highwater.contracts.payments.CreditChanged;
import io.highwater.contracts.payments.PaymentCommand;
import io.highwater.contracts.payments.PaymentReply;
import io.highwater.testkit.Contracts;
import io.highwater.testkit.internal.contracts.AsyncApi;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/// Checks `docs/asyncapi.yaml` and `docs/events.md` against the shop's messages. [EventsIT] checks the actual records.
class ContractsTest {
    private static final Path ROOT = Path.of("..");
    private static final Path DOCUMENT = ROOT.resolve("docs/asyncapi.yaml");

    @Test
    void theMessagesStayCompatible() {
        Contracts.of(
                        "io.highwater.contracts.orders",
                        "io.highwater.contracts.inventory",
                        "io.highwater.contracts.payments",
                        "io.highwater.contracts.notifications")
                .topic(Topics.ORDERS_EVENTS, OrderEvent.class)
                .topic(Topics.ORDER_COMMANDS, OrderCommand.class)
                .topic(Topics.INVENTORY_COMMANDS, InventoryCommand.class)
                .topic(Topics.PAYMENT_COMMANDS, PaymentCommand.class)
                .topic(Topics.SAGA_REPLIES, InventoryReply.class, PaymentReply.class)
                .topic(Topics.INVENTORY_EVENTS, StockChanged.class)
                .topic(Topics.PAYMENT_EVENTS, CreditChanged.class)
                .topic(Topics.NOTIFICATIONS_DLQ, DeliveryFailed.class)
                .topic(Topics.NOTIFICATIONS_PARKED, DeliveryParked.class)
                .topic(Topics.REVIEW_REQUESTS, ReviewRequested.class)
                .services(ROOT.resolve("services.yml"))
                .assertCompatibleWith(DOCUMENT);
    }

    @Test
    void thePageForPeopleNamesEveryMessageAndItsTopic() throws IOException {
        var api = AsyncApi.read(DOCUMENT);
        var page = Files.readString(ROOT.resolve("docs/events.md"));

        assertThat(api.payloads().keySet()).isNotEmpty().allSatisfy(type -> {
            assertThat(page).contains("`" + type.substring(0, type.lastIndexOf('.')) + "`");
            assertThat(api.topicsOf(type)).singleElement().matches(topic -> page.contains("`" + topic + "`"));
        });
    }
}
