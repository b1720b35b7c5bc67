package io.highwater.system;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.highwater.system.ConsoleBrowser.confirm;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import io.highwater.runner.directory.Addresses;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.JsonNode;

/// The console of the platform as `./highwater up --light` starts it, in a browser. No test reloads
/// a page to see a change.
@EnabledIf(value = "io.highwater.system.Installed#hasChromium", disabledReason = "needs the package chromium")
@ExtendWith(PlatformLifecycle.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("full")
class ConsolePagesIT {
    private static final String HTML = "<img src=x onerror=alert(1)>";

    private final Platform platform = Platform.running();
    private final Shop shop = Shop.of(platform);

    @AutoClose
    private ConsoleBrowser browser;

    @AutoClose
    private Admin admin;

    private Page page;

    @BeforeAll
    void open() {
        admin = Admin.create(platform.kafka());
        browser = new ConsoleBrowser(platform);
        page = browser.newVisitor();
        Addresses.in(platform.directory())
                .token()
                .ifPresent(token -> page.context().setExtraHTTPHeaders(Map.of("Authorization", "Bearer " + token)));
    }

    /// A list does not change under the pointer.
    @BeforeEach
    void pointAtNothing() {
        page.mouse().move(0, 0);
    }

    @AfterEach
    void nothingForeignRanOrFailed() {
        assertThat(browser.faults()).isEmpty();
    }

    @Test
    void anOrderByButtonIsFollowedToItsEndFoundByEveryIdCountedAndReturned() throws Exception {
        page.navigate("/orders");
        page.locator("button:has-text('Order a book for alice')").press("Enter");

        assertThat(page.locator("#status")).hasText("shipped");
        assertThat(page.locator(".steps [data-state=SUCCEEDED]")).hasCount(5);
        assertThat(page.locator("#notifications [data-state=SENT]")).hasCount(6);
        Locator captured = page.locator("#timeline details:has-text('PaymentCaptured')");
        assertThat(captured.locator(".service")).hasText("payment-service");
        browser.inspectWithPhone(page, "order");
        String order = page.url().replaceAll(".*/", "");
        JsonNode saga = shop.client().saga(order);
        captured.locator("summary").press("Enter");
        assertThat(captured.locator("pre")).containsText(order);
        assertThat(captured.locator("dl")).containsText(saga.path("traceId").asString());
        Instant placed = Instant.parse(page.locator("time").getAttribute("datetime"));
        assertThat(page.locator("time"))
                .containsText(placed.atZone(ZoneId.of(ConsoleBrowser.ZONE))
                        .toLocalTime()
                        .withNano(0)
                        .toString());

        for (String id : List.of(
                order,
                order.substring(30),
                "alice",
                saga.path("sagaId").asString(),
                saga.path("traceId").asString())) {
            search(id);
            assertThat(page.locator("#found-orders tbody").getByText(order)).isVisible();
        }
        assertThat(page.locator("#found-sagas tbody")).containsText(order);
        assertThat(page.locator("#timeline")).containsText("OrderShipped");
        browser.inspect(page, "search");
        page.navigate("/orders");
        browser.inspect(page, "orders");

        page.locator(".chips a:text-is('shipped')").click();
        assertThat(page.locator("tbody").getByText(order)).isVisible();
        assertThat(page.locator("tbody .badge:not([data-state=SHIPPED])")).hasCount(0);
        page.navigate("/sagas?state=COMPLETED");
        assertThat(page.locator("tbody").getByText(order)).isVisible();
        browser.inspect(page, "sagas");

        page.navigate("/insights");
        assertThat(page.locator("#sellers")).containsText("book");
        assertThat(page.locator("#revenue rect").first()).isVisible();
        assertThat(page.locator("#times")).containsText("shipped");
        browser.inspectWithPhone(page, "insights");

        page.navigate("/orders/" + order);
        page.getByLabel("Reason for a return").fill("read it already");
        page.keyboard().press("Enter");
        assertThat(page.locator("#status")).hasText("returned");
        page.navigate("/insights");
        assertThat(page.locator("#refunded")).hasText(Pattern.compile("[1-9]"));
    }

    @Test
    void anOrderWhoseAnswerIsLostIsPlacedOnceWhenItsFormIsFilledInAgain() throws Exception {
        String user = "lost-" + UUID.randomUUID();
        page.route("**/orders", route -> {
            if (route.request().method().equals("POST")) {
                route.fetch(new Route.FetchOptions().setMaxRedirects(0));
                route.fulfill(new Route.FulfillOptions().setStatus(502).setBody("lost"));
            } else {
                route.resume();
            }
        });
        try {
            fillInOrder(user, "book", 1);
            assertThat(page.locator("body")).hasText("lost");
        } finally {
            page.unrouteAll();
        }

        String order = placeByForm(user, "book", 1);

        assertThat(platform.rows("orders", "SELECT id FROM orders WHERE user_id = '%s'".formatted(user)))
                .containsExactly(order);
        assertThat(placeByForm(user, "book", 1)).isNotEqualTo(order);
    }

    @Test
    void aPageGoesOnUpdatingAfterEscHasClosedAConfirmationOrStoppedAForm() throws Exception {
        page.navigate("/relay/sources/orders/pause");
        page.keyboard().press("Escape");
        assertThat(page.locator("h1")).hasText("Relay");

        page.navigate("/orders");
        // A script stops the navigation as Esc does in a browser's window.
        page.evaluate("addEventListener('submit', event => event.preventDefault())");
        page.getByText("Place order").press("Enter");
        page.keyboard().press("Escape");

        assertThat(page.getByText(shop.place("bob", "unicorn", 1))).isVisible();
    }

    @Test
    void aPausedSourceIsNamedOnEveryPageAndItsOrderEndsAfterTheResume() {
        page.navigate("/relay");
        page.locator("#source-orders").getByText("Pause…").click();
        confirm(page, "maintenance of the database");
        String order;
        try {
            assertThat(page.locator("#source-orders .badge")).hasText("paused");
            order = placeByForm("bob", "book", 2);
            page.getByLabel("Reason to cancel").fill("ordered by mistake");
            page.keyboard().press("Enter");
            assertThat(page.locator("#details")).containsText("Cancellation");
            assertThat(page.locator("#details")).containsText("2 × book");
            assertOnlyTheSourceIsNamed();

            page.navigate("/relay");
            browser.inspect(page, "relay");
            page.navigate("/");
            assertOnlyTheSourceIsNamed();
            assertThat(page.locator("svg [data-tone=bad]")).hasId("source-orders");
            browser.inspectWithPhone(page, "map-stopped");
            assertThat(page.request().get("/diagnosis").text()).contains("\"kind\":\"source\"", "\"name\":\"orders\"");

            page.getByText("Needs attention").click();
            assertThat(page.locator("#unstarted")).containsText(order);
            assertOnlyTheSourceIsNamed();
            assertThat(page.locator("#count")).hasText(Pattern.compile("\\d+"));
            assertThat(page.locator("#audit")).containsText(Pattern.compile("Pause the relay's source orders\\s+done"));
            browser.inspect(page, "attention");
        } finally {
            page.request().post("/relay/sources/orders/resume?reason=done");
        }

        shop.awaitStatus(order, "REJECTED|SHIPPED");
        page.navigate("/");
        assertThat(page.locator("#stops")).containsText("Nothing stops the flow");
        page.getByText("Order a book").click();
        assertThat(page.locator("#source-orders .rate")).hasText(Pattern.compile("[1-9].*/s"));
        assertThat(page.locator(".station .name").evaluateAll("""
            names => names.filter(name => name.getBBox().width + 14 > name.previousElementSibling.getBBox().width)
                .map(name => name.textContent)
            """))
                .as("names that do not fit their boxes")
                .isEqualTo(List.of());
        browser.inspect(page, "map");
    }

    @Test
    void aQuarantinedRowStaysWhenItsRedriveFailsAndIsDiscardedWithAReason() throws Exception {
        UUID id = UUID.randomUUID();
        platform.rows("orders", """
            INSERT INTO outbox_event (id, topic, message_key, type, source, subject, payload)
            VALUES ('%s', '__points', 'alice', 'PointsEarned.v1', '/order-service', 'alice', '{"points": 12}')
            RETURNING id
            """.formatted(id));
        try {
            page.navigate("/attention");
            Locator row = page.locator("#row-" + id);
            assertThat(row).containsText("PointsEarned.v1 for __points");
            row.getByText("Redrive…").click();
            confirm(page, "it was only a hiccup");
            assertThat(page.locator("main")).containsText("outbox-relay answers: The row cannot be sent");

            page.navigate("/attention");
            row.getByText("Discard…").click();
            browser.inspect(page);
            confirm(page, "written by a trial");

            assertThat(page.locator("#quarantine")).containsText("No row is in the quarantine");
        } finally {
            // Other tests look for every row of an outbox in its topic.
            platform.rows("orders", "DELETE FROM outbox_event WHERE id = '%s' RETURNING id".formatted(id));
        }
    }

    @Test
    void aSearchThatFindsNothingSaysSoAndTypingOutlastsAnUpdate() throws Exception {
        page.navigate("/orders");
        page.getByLabel("Customer").fill(HTML);
        assertThat(page.getByText(shop.place("bob", "unicorn", 1))).isVisible();
        assertThat(page.getByLabel("Customer")).hasValue(HTML);

        search(HTML);

        assertThat(page.locator(".empty"))
                .containsText(new String[] {"No order was found", "No saga was found", "The log has none"});
    }

    @Test
    void aParkedNotificationIsRedrivenAndSent() throws Exception {
        String order = shop.place("carol", "lamp", 1);
        page.navigate("/orders/" + order);
        assertThat(page.locator("#notifications [data-state=SENT]").first()).isVisible();
        // Six failed attempts would take a minute.
        platform.rows(
                "notifications",
                "UPDATE delivery SET status = 'PARKED' WHERE order_id = '%s' AND status = 'SENT' RETURNING id"
                        .formatted(order));

        page.navigate("/attention");
        page.locator("#parked a[href$='orderId=%s']".formatted(order)).first().click();
        assertThat(page.locator(".notice")).containsText("would be sent again");
        browser.inspect(page, "redrive-notifications");
        confirm(page, "the provider is back");

        assertThat(page.locator(".notice")).containsText("Redriven");
        page.navigate("/orders/" + order);
        assertThat(page.locator("#notifications .badge").first()).hasText("sent");
    }

    @Test
    void aNotificationThatCannotBeRedrivenAnyMoreIsDiscarded() throws Exception {
        String order = shop.place("carol", "lamp", 1);
        page.navigate("/orders/" + order);
        assertThat(page.locator("#notifications [data-state=SENT]").first()).isVisible();
        platform.rows("notifications", """
                UPDATE delivery SET status = 'PARKED', redrives = 3
                WHERE id = (SELECT id FROM delivery WHERE order_id = '%s' AND status = 'SENT' LIMIT 1) RETURNING id\
                """.formatted(order));

        page.navigate("/attention");
        Locator parked = page.locator("#parked .item:has(a[href='/orders/%s'])".formatted(order));
        parked.getByText("Discard…").click();
        browser.inspect(page);
        confirm(page, "the customer has left");

        assertThat(page.locator(".notice")).containsText("Discarded: 1");
        assertThat(parked).hasCount(0);
        assertThat(page.locator("#audit")).containsText("the customer has left");
    }

    @Test
    void theClusterPagesLeadFromBrokersToRecordsAndOnToAnOrder() throws Exception {
        String order = shop.place("bob", "lamp", 1);
        page.navigate("/cluster");
        assertThat(page.locator("#under-replicated")).hasText("0");
        assertThat(page.locator("main")).containsText("the controller is node");
        browser.inspect(page, "brokers");

        follow("tbody a", "static broker config", "broker");
        follow("a:text-is('Groups')", "saga-orchestrator", "groups");
        follow("a:text-is('saga-orchestrator')", "saga_replies-0", "group");
        assertThat(page.locator("#members")).containsText("saga_replies");
        follow("a:text-is('Topics')", "inventory_events", "topics");
        assertThat(page.locator("#topic-orders_events")).containsText(Pattern.compile("\\d (Ki|Mi)?B"));
        follow("a:text-is('orders_events')", "retention.ms", "topic");
        assertThat(page.locator("#readers")).containsText("notification-service");
        page.getByLabel("Part of a name").fill("segment.ms");
        page.keyboard().press("Enter");
        assertThat(page.locator("#settings tbody tr")).hasText(Pattern.compile("segment.ms\\s+7 d\\s+604800000"));

        page.locator("a:text-is('Records')").click();
        assertThat(page.locator("#records")).containsText(order);
        page.getByLabel("Search for").fill("ce_correlationid=" + order);
        page.locator("select[name=in]").selectOption("HEADER");
        page.locator("button:text-is('Read')").click();
        assertThat(page.locator("#searched")).containsText("The search has reached the end");
        assertThat(page.locator("#records li:not(:has-text('%s'))".formatted(order)))
                .hasCount(0);
        follow("summary", "OrderPlaced", "records");
        page.locator("[open] a:text-is('%s')".formatted(order)).click();
        assertThat(page.locator("h1")).hasText("Order of bob");
    }

    @Test
    void aSearchPagesThroughAllPartitionsAndFindsEachRecordOnce() throws Exception {
        String topic = "searched-" + UUID.randomUUID();
        admin.createTopics(List.of(new NewTopic(topic, 3, (short) 1))).all().get();
        try (var producer = new KafkaProducer<>(platform.kafka(), new StringSerializer(), new StringSerializer())) {
            for (int number = 0; number < 90; number++) {
                String key = (number % 2 == 0 ? "größe-" : "other-") + number;
                producer.send(new ProducerRecord<>(topic, number % 3, key, "größe"));
            }
            producer.flush();

            page.navigate("/cluster/topics/%s/records?in=KEY&q=größe".formatted(topic));
            var keys = new ArrayList<>(page.locator("[title=key]").allTextContents());
            while (page.getByText("Search on").isVisible()) {
                page.navigate(page.url().replaceFirst("\\?.*", "")
                        + page.getByText("Search on").getAttribute("href"));
                keys.addAll(page.locator("[title=key]").allTextContents());
            }

            assertThat(keys).hasSize(45).doesNotHaveDuplicates().allMatch(key -> key.startsWith("größe-"));
        } finally {
            admin.deleteTopics(List.of(topic)).all().get();
        }
    }

    @Test
    void aShareGroupShowsItsStartAndWhereItsDeadLettersGo() throws Exception {
        var deadLetters = new AlterConfigOp(
                new ConfigEntry("errors.deadletterqueue.topic.name", "dlq.orders"), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(
                        Map.of(new ConfigResource(ConfigResource.Type.GROUP, "packers"), List.of(deadLetters)))
                .all()
                .get();
        admin.alterShareGroupOffsets("packers", Map.of(new TopicPartition("orders_events", 0), 0L))
                .all()
                .get();
        try {
            page.navigate("/cluster/group?name=packers");

            assertThat(page.locator("#offsets th").nth(1)).hasText("Start");
            assertThat(page.locator("#offsets a")).hasText("orders_events-0");
            assertThat(page.locator("#delivery td")).hasText(new String[] {"dlq.orders", "5", "30000 ms", "none"});
            browser.inspect(page);
        } finally {
            admin.deleteShareGroups(List.of("packers")).all().get();
        }
    }

    @Test
    void oddNamesAndPayloadsStayTextAndWhatIsCutOffSaysSo() throws Exception {
        String topic = "t".repeat(249);
        String group = "../" + HTML + "?&#%+";
        admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1).configs(Map.of("max.message.bytes", "10000000"))))
                .all()
                .get();
        var settings = platform.kafka();
        settings.put("max.request.size", 10_000_000);
        try (var producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            Instant time = Instant.now().minus(Duration.ofHours(3));
            for (byte[] value : List.of(
                    HTML.getBytes(UTF_8),
                    new byte[] {(byte) 0xff, 0x28},
                    "x".repeat(3_000_000).getBytes(UTF_8))) {
                var record = new ProducerRecord<>(topic, 0, time.toEpochMilli(), HTML.getBytes(UTF_8), value);
                record.headers().add(HTML, value).add("nothing", null);
                producer.send(record).get();
                time = time.plus(Duration.ofHours(1));
            }
            admin.alterConsumerGroupOffsets(group, Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(0)))
                    .all()
                    .get();

            page.navigate("/attention");
            assertThat(page.locator("#lagging")).containsText(group + " is 3 h");
            page.getByText(group).click();
            assertThat(page.locator("#offsets td").nth(3)).hasText("3");
            page.locator("#offsets a").click();
            assertThat(page.locator("pre")).hasText(new String[] {HTML, "ff 28", "x".repeat(8_192)});
            assertThat(page.locator("#records")).containsText("3000000 bytes cut off after 8192 bytes");
            assertThat(page.locator("main img")).hasCount(0);
            browser.inspect(page);

            var beforeTheLast = time.minus(Duration.ofMinutes(90)).truncatedTo(ChronoUnit.MINUTES);
            page.getByLabel("from time")
                    .fill(beforeTheLast
                            .atZone(ZoneId.of(ConsoleBrowser.ZONE))
                            .toLocalDateTime()
                            .toString());
            page.locator("button:text-is('Read')").click();
            assertThat(page.locator("#records li")).hasCount(1);
        } finally {
            admin.deleteConsumerGroups(List.of(group)).all().get();
            admin.deleteTopics(List.of(topic)).all().get();
        }
    }

    /// Returns the id of the order, whose page is open then.
    private String placeByForm(String user, String sku, int quantity) {
        fillInOrder(user, sku, quantity);
        return page.locator("h1 + .mono").textContent();
    }

    private void fillInOrder(String user, String sku, int quantity) {
        page.navigate("/orders");
        page.getByLabel("Customer").fill(user);
        page.getByLabel("Article").fill(sku);
        page.getByLabel("Pieces").fill(String.valueOf(quantity));
        page.getByText("Place order").click();
    }

    private void search(String text) {
        page.getByLabel("Search by id or key").fill(text);
        page.keyboard().press("Enter");
        assertThat(page.locator("h1")).containsText(text);
    }

    private void assertOnlyTheSourceIsNamed() {
        assertThat(page.locator("[data-stop=source][data-stop-name=orders]")).containsText("is paused");
        assertThat(page.locator("[data-stop]")).hasCount(1);
    }

    private void follow(String link, String expected, String picture) {
        page.locator(link).first().click();
        assertThat(page.locator("main")).containsText(expected);
        assertThat(page.locator(".problem")).hasCount(0);
        browser.inspect(page, picture);
    }
}
