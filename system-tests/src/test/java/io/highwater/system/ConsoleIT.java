package io.highwater.system;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.FormData;
import com.microsoft.playwright.options.RequestOptions;
import io.highwater.runner.platform.Ports;
import io.highwater.runner.platform.Signals;
import io.highwater.runner.secure.Tokens;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.JsonNode;

/// The console of the secured platform, in a browser. No test reloads a page to see a change.
@EnabledIf(value = "io.highwater.system.Installed#hasChromium", disabledReason = "needs the package chromium")
@ExtendWith(PlatformLifecycle.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ConsoleIT {
    private static final String HTML = "<img src=x onerror=alert(1)>";

    private final Platform platform = Platform.running().secured();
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
        page = signIn("olga", "operator");
        assertThat(page.locator("h1")).hasText("Orders");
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
    void anOrderByButtonIsFollowedUntilItsNotificationAndFoundByEveryId() throws Exception {
        page.navigate("/");
        page.locator("button:has-text('Order a book for alice')").press("Enter");

        assertThat(page.locator("#status")).hasText("shipped");
        assertThat(page.locator(".steps [data-state=SUCCEEDED]")).hasCount(5);
        assertThat(page.locator("#notifications [data-state=SENT]")).hasCount(6);
        Locator captured = page.locator("#timeline details:has-text('PaymentCaptured')");
        assertThat(captured.locator(".service")).hasText("payment-service");
        browser.inspect(page, "order");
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
                "alice",
                saga.path("sagaId").asString(),
                saga.path("traceId").asString(),
                "")) {
            page.navigate("/?q=" + id);
            assertThat(page.locator("tbody").getByText(order)).isVisible();
        }
        browser.inspect(page, "orders");
    }

    @Test
    void aSearchThatFindsNothingSaysSoAndTypingOutlastsAnUpdate() throws Exception {
        page.navigate("/");
        page.getByLabel("trace id").fill(HTML);
        assertThat(page.getByText(shop.place("bob", "unicorn", 1))).isVisible();

        page.keyboard().press("Enter");

        assertThat(page.locator(".empty")).containsText("Nothing found for “" + HTML + "”");
    }

    @Test
    void aDeadLetterIsRedrivenOnceThoughTwoOperatorsConfirm() throws Exception {
        String key = UUID.randomUUID().toString();
        var broken = new ProducerRecord<>("payment_commands", key.getBytes(UTF_8), "{\"sagaId\": ".getBytes(UTF_8));
        broken.headers().add("ce_type", "CapturePayment.v1".getBytes(UTF_8)).add("ce_id", key.getBytes(UTF_8));
        try (var producer = producer()) {
            producer.send(broken).get();
        }
        await().atMost(Duration.ofMinutes(2))
                .pollInSameThread()
                .until(() -> page.request()
                        .get("/attention/dead-letters?topic=payment_commands")
                        .text()
                        .contains(key));
        page.navigate("/attention");
        assertThat(page.locator("#pile-payment_commands")).containsText("CapturePayment.v1");
        browser.inspect(page, "attention");

        page.locator("#pile-payment_commands").getByText("Redrive…").click();
        page.getByLabel("Text in").fill(key);
        page.keyboard().press("Enter");
        page.waitForURL(url -> url.contains(key));
        assertThat(page.locator("h2")).hasText("Dry run: 1 would be written back");
        page.locator("summary").click();
        browser.inspect(page, "redrive");
        try (Page second = page.context().newPage()) {
            second.navigate(page.url());
            confirm(page, "the service is corrected");
            assertThat(page.locator(".notice")).containsText("Redriven: 1");
            confirm(second, "me too");
            assertThat(second.locator(".problem")).containsText("do not wait any more");
        }

        assertThat(page.locator("#audit")).containsText(Pattern.compile("olga.*the service is corrected"));
        page.navigate("/cluster/topics/payment_commands/records");
        assertThat(page.locator("#records li:has-text('%s')".formatted(key))).hasCount(2);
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
    void aStuckSagaIsCompensatedWithAReason() throws Exception {
        try (var _ = frozen(Ports.INVENTORY)) {
            String order = shop.place("bob", "book", 1);
            page.navigate("/orders/" + order);
            page.getByText("Retry…").click();
            page.getByText("Suspend").click();
            assertThat(page.locator("h1")).hasText("Suspend");
            confirm(page, "asking the warehouse");
            assertThat(page.locator("#sagas")).containsText("suspended");

            page.navigate("/attention");
            Locator stuck = page.locator("#stuck-sagas .item:has-text('%s')".formatted(order));
            assertThat(stuck).containsText("inventory-service has not answered reserve-stock");
            stuck.getByText("Compensate…").click();
            browser.inspect(page, "saga-action");
            confirm(page, "the warehouse is closed");
            assertThat(page.locator("#timeline")).containsText("by olga · the warehouse is closed");
        }
        assertThat(page.locator("#status")).hasText("rejected");
    }

    @Test
    void anApiThatIsDownCostsOnlyItsSection() throws Exception {
        String order = shop.place("alice", "book", 1);
        try (var _ = frozen(Ports.NOTIFICATION)) {
            page.navigate("/orders/" + order);

            assertThat(page.locator("#notifications .problem")).containsText("answer");
            assertThat(page.locator("#timeline")).containsText("OrderPlaced");
        }
        assertThat(page.locator("#notifications")).containsText("OrderShipped");
    }

    @Test
    void aBrokerIsKilledAndComesBack() {
        assumeTrue(platform.directory().ports().isBrokerBundled(), "needs the bundled brokers");
        page.navigate("/break");
        Locator broker = page.locator("#process-broker-2");

        broker.getByText("Keep down").click();
        try {
            assertThat(page.locator("#brokers-up")).hasText("2 of 3");
            assertThat(page.locator("#shortages")).containsText("Broker 2 is down");
            browser.inspect(page, "break");
        } finally {
            broker.locator("button:text-is('Start')").click();
        }

        assertThat(broker.locator(".badge")).hasText("healthy");
        assertThat(page.locator("#brokers-up")).hasText("3 of 3");
        assertThat(page.locator("#under-replicated")).hasText("0");
    }

    @Test
    void theClusterPagesLeadFromBrokersToRecords() throws Exception {
        shop.place("bob", "lamp", 1);
        page.navigate("/cluster");
        assertThat(page.locator("#under-replicated")).hasText("0");
        browser.inspect(page, "brokers");

        follow("tbody a", "static broker config", "broker");
        follow("a:text-is('Groups')", "saga-orchestrator", "groups");
        follow("a:text-is('saga-orchestrator')", "saga_replies-0", "group");
        follow("a:text-is('Topics')", "inventory_events", "topics");
        follow("a:text-is('orders_events')", "retention.ms", "topic");
        page.locator("a:text-is('Records')").click();
        follow("summary", "ce_correlationid", "records");
    }

    @Test
    void oddNamesAndPayloadsStayTextAndWhatIsCutOffSaysSo() throws Exception {
        String topic = "t".repeat(249);
        String group = "../" + HTML + "?&#%+";
        admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1).configs(Map.of("max.message.bytes", "10000000"))))
                .all()
                .get();
        try (var producer = producer()) {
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

    @Test
    void onlyOperatorsActAndOnlyFromTheConsole() {
        long pid = platform.directory().handle(Ports.REDIS).orElseThrow().pid();
        var kill = RequestOptions.create().setForm(FormData.create().set("pid", String.valueOf(pid)));
        try (Page customer = signIn("alice", "customer")) {
            assertThat(customer.locator(".problem")).containsText("lacks the scope 'operator'");
            browser.inspect(customer, "sign-in");
            assertThat(customer.request()
                            .get("/cluster/topics/orders_events/records")
                            .status())
                    .isEqualTo(401);
            assertThat(customer.request().post("/break/redis/kill", kill).status())
                    .isEqualTo(401);
        }
        assertThat(page.request()
                        .post("/break/redis/kill", kill.setHeader("Sec-Fetch-Site", "same-site"))
                        .status())
                .isEqualTo(403);
        assertThat(page.request().post("/break/redis/kill?pid=0").status()).isEqualTo(409);
        assertThat(page.request().post("/attention/notifications?reason=+").status())
                .isEqualTo(400);
        assertThat(platform.directory().handle(Ports.REDIS).orElseThrow().pid()).isEqualTo(pid);
    }

    private KafkaProducer<byte[], byte[]> producer() {
        var settings = platform.kafka();
        settings.put("max.request.size", 10_000_000);
        return new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
    }

    private Page signIn(String user, String scope) {
        Page visitor = browser.newVisitor();
        visitor.navigate("/");
        visitor.getByLabel("Token")
                .fill(new Tokens(platform.directory().secrets()).issue(user, scope, Duration.ofHours(1)));
        visitor.keyboard().press("Enter");
        return visitor;
    }

    private void follow(String link, String expected, String picture) {
        page.locator(link).first().click();
        assertThat(page.locator("main")).containsText(expected);
        assertThat(page.locator(".problem")).hasCount(0);
        browser.inspect(page, picture);
    }

    private static void confirm(Page form, String reason) {
        form.getByLabel("Reason").fill(reason);
        form.keyboard().press("Enter");
    }

    /// Unlike a killed service, it is back at once.
    private AutoCloseable frozen(String process) {
        ProcessHandle handle = platform.directory().handle(process).orElseThrow();
        Signals.send("STOP", handle);
        return () -> Signals.send("CONT", handle);
    }
}
