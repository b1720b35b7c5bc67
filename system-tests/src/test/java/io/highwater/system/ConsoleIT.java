package io.highwater.system;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.highwater.system.ConsoleBrowser.confirm;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.FormData;
import com.microsoft.playwright.options.RequestOptions;
import io.highwater.runner.secure.Tokens;
import io.highwater.runner.shop.ShopServices;
import io.highwater.runner.supervision.Signals;
import io.highwater.runner.topology.Ports;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.ExtendWith;

/// Tests the secured platform's console in a browser: sign-in, actions and failing processes. No test reloads a page to
/// see a change.
@EnabledIf(value = "io.highwater.system.Installed#hasChromium", disabledReason = "needs the package chromium")
@ExtendWith(PlatformLifecycle.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("full")
class ConsoleIT {
    private final Platform platform = Platform.secured();
    private final Shop shop = Shop.of(platform);

    @AutoClose
    private ConsoleBrowser browser;

    private Page page;

    @BeforeAll
    void open() {
        browser = new ConsoleBrowser(platform);
        page = signIn("olga", "operator");
        assertThat(page.locator("h1")).hasText("Map");
    }

    /// Moves the mouse away, because a list is not refreshed while the pointer is over it.
    @BeforeEach
    void pointAtNothing() {
        page.mouse().move(0, 0);
    }

    @AfterEach
    void nothingForeignRanOrFailed() {
        assertThat(browser.faults()).isEmpty();
    }

    @Test
    void theTokenAndTheAclsOfTheConsoleSufficeForEveryPage() {
        page.navigate("/");
        assertThat(page.locator("#stops")).containsText("Nothing stops the flow");

        Map.of(
                        "/relay", "No row is in the quarantine",
                        "/insights", "Best sellers",
                        "/cluster", "the controller is",
                        "/cluster/brokers/1", "static broker config",
                        "/cluster/topics", "KiB",
                        "/cluster/topics/orders_events", "retention.ms",
                        "/cluster/group?name=saga-orchestrator", "saga_replies-0")
                .forEach((path, text) -> await().atMost(Duration.ofMinutes(2))
                        .pollDelay(Duration.ZERO)
                        .pollInSameThread()
                        .untilAsserted(() -> assertThat(page.request().get(path).text())
                                .contains(text)
                                .doesNotContain("class=\"problem\"")));
    }

    @Test
    void aDeadLetterIsRedrivenOnceThoughTwoOperatorsConfirmAndThenDiscarded() throws Exception {
        String key = UUID.randomUUID().toString();
        var broken = new ProducerRecord<>("payment_commands", key.getBytes(UTF_8), "{\"sagaId\": ".getBytes(UTF_8));
        broken.headers().add("ce_type", "CapturePayment.v1".getBytes(UTF_8)).add("ce_id", key.getBytes(UTF_8));
        try (var producer =
                new KafkaProducer<>(platform.kafka(), new ByteArraySerializer(), new ByteArraySerializer())) {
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
        assertThat(page.locator("#pile-payment_commands"))
                .containsText("group payment-service, application payment-service");
        browser.inspect(page);

        page.locator("#pile-payment_commands").getByText("Redrive…").click();
        page.getByLabel("Text in").fill(key);
        page.keyboard().press("Enter");
        page.waitForURL(url -> url.contains(key));
        assertThat(page.locator("h2")).hasText("Dry run: 1 would be redriven");
        page.locator("summary").click();
        assertThat(page.locator(".cause")).containsText(Pattern.compile("Root cause: .*Unexpected end-of-input"));
        browser.inspect(page, "redrive");
        try (Page second = page.context().newPage()) {
            second.navigate(page.url());
            confirm(page, "the service is corrected");
            assertThat(page.locator(".notice")).containsText("Redriven: 1");
            assertThat(page.locator("#progress")).hasText("1 failed again");
            confirm(second, "me too");
            assertThat(second.locator(".problem")).containsText("do not wait any more");
        }

        assertThat(page.locator("#audit")).containsText(Pattern.compile("olga.*the service is corrected"));
        page.navigate("/cluster/topics/payment_commands/records");
        assertThat(page.locator("#records li:has-text('%s')".formatted(key))).hasCount(1);

        page.navigate("/attention");
        page.locator("#pile-payment_commands").getByText("Discard…").click();
        confirm(page, "it is no command");
        assertThat(page.locator(".notice")).containsText("Discarded");
        assertThat(page.locator("#pile-payment_commands")).hasCount(0);
    }

    @Test
    void aStuckSagaIsCompensatedWithAReason() throws Exception {
        try (var _ = frozen(ShopServices.INVENTORY)) {
            String order = shop.place("bob", "book", 1);
            page.navigate("/orders/" + order);
            assertThat(page.locator(".steps [data-state=IN_FLIGHT]")).containsText("attempt 1 · retry or time-out in");
            assertThat(page.locator(".effects dt"))
                    .hasText(new String[] {"Retry", "Compensate", "Skip step", "Suspend"});
            page.getByText("Suspend…").click();
            assertThat(page.locator("h1")).hasText("Suspend");
            confirm(page, "asking the warehouse");
            assertThat(page.locator("#sagas")).containsText("suspended");

            page.navigate("/attention");
            Locator stuck = page.locator("#stuck-sagas .item:has-text('%s')".formatted(order));
            assertThat(stuck).containsText("reserve-stock waits for its answer");
            stuck.getByText("Compensate…").click();
            browser.inspect(page, "saga-action");
            confirm(page, "the warehouse is closed");
            assertThat(page.locator("#timeline")).containsText("by olga · the warehouse is closed");
        }
        assertThat(page.locator("#status")).hasText("rejected");
        assertThat(page.locator(".steps li").last()).containsText("will not run");

        page.locator("#details a[href$=data]").click();
        assertThat(page.locator("main > .dialog pre")).containsText("\"book\"");
    }

    @Test
    void anApiThatIsDownCostsOnlyItsSection() throws Exception {
        String order = shop.place("alice", "book", 1);
        try (var _ = frozen(ShopServices.NOTIFICATION)) {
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

    private Page signIn(String user, String scope) {
        Page visitor = browser.newVisitor();
        visitor.navigate("/");
        visitor.getByLabel("Token")
                .fill(new Tokens(platform.directory().secrets()).issue(user, scope, Duration.ofHours(1)));
        visitor.keyboard().press("Enter");
        return visitor;
    }

    /// Pauses the process until the result is closed. Unlike a killed process, it resumes immediately.
    private AutoCloseable frozen(String process) {
        ProcessHandle handle = platform.directory().handle(process).orElseThrow();
        Signals.send("STOP", handle);
        return () -> Signals.send("CONT", handle);
    }
}
