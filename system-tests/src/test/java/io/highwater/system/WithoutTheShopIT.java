package io.highwater.system;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.highwater.system.ConsoleBrowser.confirm;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.RequestOptions;
import io.highwater.runner.secure.Tokens;
import io.highwater.runner.topology.ProcessLayout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.regex.Pattern;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/// Tests a secured platform with the [Clinic]'s three services, the relay and the console.
@EnabledIf(value = "io.highwater.system.Installed#hasChromium", disabledReason = "needs the package chromium")
@Tag("full")
class WithoutTheShopIT {
    private static final int PORT_OFFSET = 4_000;
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final Pattern SHOP_WORDS = Pattern.compile(
            "(?i)shop|\\border|inventory|payment|orchestrator|notification|insights|provider|alice|customer");

    @Test
    void itStartsAndIsOperated(@TempDir Path outside) throws Exception {
        var clinic = Clinic.in(outside.resolve("my clinic"));
        try (var platform = Platform.stopped(Platform.emptyFolder("clinic"), PORT_OFFSET, clinic.environment())) {
            assertThat(platform.up("--light", "--secure", "--no-class-archives"))
                    .contains("all healthy", "the console is at")
                    .doesNotContain("another service's version", "redis", "broker-2")
                    .doesNotContainPattern(SHOP_WORDS);
            assertThat(platform.rows("postgres", "SELECT rolname FROM pg_roles WHERE rolcanlogin"))
                    .contains("meetings", "venue", "pharmacy")
                    .doesNotContain("orders", "inventory", "payments", "sagas", "notifications");
            // With the unit that is tried first, these are two confirmed meetings.
            assertThat(platform.runner(Duration.ofMinutes(10), "load", "--rate=1", "--seconds=1")
                            .output())
                    .containsPattern("(?m)^kept +the books balance$")
                    .contains("from its first message to its last")
                    .doesNotContainPattern(SHOP_WORDS);

            // Runner commands use the service list that the platform was started with.
            Files.writeString(clinic.list(), "half: {edited");

            var scaled = CompletableFuture.supplyAsync(
                    () -> platform.runner(Duration.ofMinutes(10), "scale", "pharmacy", "2", "--health-timeout=480"));
            assertThat(platform.runner(TIMEOUT, "demo").output())
                    .containsPattern(
                            "(?m)^highwater: 'demo' needs order-service, .* which services.yml does not list$");
            assertThat(platform.runner(TIMEOUT, "help").output())
                    .contains("redrive", "chaos")
                    .doesNotContain("reconcile");
            sendUnreadableCommand(platform);
            try (var browser = new ConsoleBrowser(platform)) {
                useTheConsole(platform, browser);
            }

            assertThat(platform.runner(TIMEOUT, "redrive", "pharmacy_commands").output())
                    .contains("BookPharmacy.v1");
            assertThat(platform.runner(TIMEOUT, "replay", "venue").output())
                    .contains("'venue' is no read model", "send mail or take money", "Read models: meetings-counts");
            assertThat(platform.runner(TIMEOUT, "replay", "meetings-counts", "--reason", "once more")
                            .output())
                    .contains("meetings-counts has caught up");
            assertThat(platform.rows("meetings", "SELECT state || ' ' || meetings FROM meeting_count"))
                    .containsExactlyInAnyOrder("ANNOUNCED 4", "CONFIRMED 3", "CALLED_OFF 1");
            assertThat(platform.rows(
                            "meetings", "SELECT operator || ': ' || reason FROM inbox_replay WHERE generation > 0"))
                    .containsExactlyInAnyOrder("olga: a new column", "runner: once more");
            assertThat(scaled.get().exitCode()).as(scaled.get().output()).isZero();
            assertThat(platform.runner(TIMEOUT, "status").output())
                    .containsPattern("meetings +healthy")
                    .containsPattern("pharmacy-2 +healthy");
            assertThat(platform.runner(TIMEOUT, "logs").output())
                    .containsPattern("meetings +\\w{6} completed after")
                    .containsPattern("venue .*refused a booking for 21")
                    .containsPattern("meetings +\\w{6} compensating announce")
                    .doesNotContain("database \"orders\"");
            assertThat(platform.log("outbox-relay")).doesNotContain("waiting for the cluster");

            var host = platform.directory().handle(ProcessLayout.HOST);
            assertThat(platform.runner(Duration.ofMinutes(10), "restart", "venue", "--health-timeout=480")
                            .output())
                    .contains("venue leaves the shared JVM", "venue is healthy");
            assertThat(platform.directory().handle(ProcessLayout.HOST))
                    .isPresent()
                    .isEqualTo(host);
            assertThat(platform.runner(TIMEOUT, "status").output()).containsPattern("meetings +healthy");
        }
    }

    private static void useTheConsole(Platform platform, ConsoleBrowser browser) throws SQLException {
        String token = new Tokens(platform.directory().secrets()).issue("olga", "operator", Duration.ofHours(1));
        Page page = browser.newVisitor();
        page.setExtraHTTPHeaders(Map.of("Authorization", "Bearer " + token));
        var operator = RequestOptions.create().setHeader("Authorization", "Bearer " + token);
        int offset = Platform.PORT_OFFSET + PORT_OFFSET;
        String meetings = "http://localhost:%s/meetings".formatted(8050 + offset);
        // Chains are listed by their newest message, so the first meeting must end before the second begins.
        assertThat(page.request().post(meetings, meetingFor(8, token))).isOK();
        page.navigate("/");
        assertThat(page.locator("#latest-sagas tr:has-text('completed'):has-text('meetings')"))
                .hasCount(3);
        assertThat(page.request().post(meetings, meetingFor(21, token))).isOK();
        assertThat(page.request().post("http://localhost:%s/restocks/insulin".formatted(8052 + offset), operator))
                .isOK();

        page.navigate("/");
        assertThat(page.locator("#stops")).containsText("Nothing stops the flow");
        assertThat(page.locator("#latest-sagas tr:has-text('insulin')")).containsText("pharmacy");
        assertThat(page.locator("#latest-sagas tr:has-text('rejected')")).containsText("no venue");
        assertThat(page.locator("#dead-letters")).containsText("1 from pharmacy_commands");
        browser.inspect(page);

        page.locator("#chains .item:has-text('from meetings') a").last().click();
        assertThat(page.locator("#timeline summary"))
                .containsText(new String[] {"MeetingChanged", "BookVenue", "VenueBooked"});
        assertThat(page.locator("#timeline")).not().containsText("Supply.v1");
        browser.inspect(page, "chain");
        String chain = page.url();

        page.locator("#started a").click();
        page.waitForURL("**/sagas/*");
        String meeting = page.url();
        String key = page.locator("h1 bdi").textContent();
        page.getByLabel("Search by id or key").fill(key);
        page.keyboard().press("Enter");
        assertThat(page.locator("#found-sagas")).containsText(key);
        assertThat(page.locator("#timeline summary:has-text('MeetingChanged')")).hasCount(2);
        assertThat(page.locator("#timeline summary")).containsText(new String[] {"BookVenue", "VenueBooked"});
        page.navigate("/sagas");
        page.getByText("insulin").click();
        page.waitForURL("**/sagas/*");
        String restock = page.url();
        page.getByText("Retry…").click();
        assertThat(page.locator("h1")).hasText("Retry");
        assertThat(page.content()).doesNotContainPattern(SHOP_WORDS);
        confirm(page, "the supplier is back");
        assertThat(page.locator("#history")).containsText("by olga · the supplier is back");

        page.navigate("/cluster/read-models");
        page.locator("a.button:text('Replay')").click();
        browser.inspect(page);
        confirm(page, "a new column");
        assertThat(page.locator("table")).containsText("a new column");
        assertThat(page.locator("main .badge")).hasText("caught up");
        browser.inspect(page);

        page.navigate("/cluster/scheduled?text=STOCKTAKING");
        page.getByText("Pause…").click();
        browser.inspect(page);
        confirm(page, "closed for the holidays");
        assertThat(page.locator(".scheduled .badge")).hasText("paused");
        page.getByText("Send now…").click();
        confirm(page, "before we close");
        assertThat(page.locator("tr:has-text('before we close')")).containsText("olga");
        assertThat(platform.rows("pharmacy", "SELECT type FROM outbox_event")).containsOnlyOnce("StocktakingDue.v1");
        browser.inspect(page);

        for (String path : List.of(
                "/",
                chain,
                "/sagas",
                meeting,
                meeting + "/data",
                restock.replace("/sagas", "/attention/sagas") + "/compensate",
                restock.replace("/sagas", "/attention/sagas") + "/signal",
                "/attention",
                "/attention/dead-letters?topic=pharmacy_commands",
                "/relay",
                "/relay/sources/meetings/pause",
                "/cluster",
                "/cluster/topics",
                "/cluster/topics/meetings_events",
                "/cluster/topics/meetings_events/records",
                "/cluster/groups",
                "/cluster/group?name=pharmacy",
                "/cluster/read-models",
                "/cluster/scheduled",
                "/sagas/failed-inputs",
                "/attention/audit",
                "/search?q=" + key.substring(30),
                "/break")) {
            assertThat(page.navigate(path).status()).as(path).isEqualTo(200);
            assertThat(page.locator(".problem:not([data-late])")).hasCount(0);
            assertThat(page.content()).as(path).doesNotContainPattern(SHOP_WORDS);
        }
        page.navigate("/erasure");
        page.getByLabel("Business keys").fill("insulin");
        confirm(page, "a mistake");
        assertThat(page.locator(".problem")).containsText("pharmacy answers");
        page.navigate("/erasure");
        page.getByLabel("Business keys").fill("a-former-guest");
        confirm(page, "at her request");
        assertThat(page.locator("#erased")).containsText("meetings has erased nothing");
        browser.inspect(page);
        assertThat(page.navigate("/orders").status()).isEqualTo(404);
        assertThat(page.locator(".problem"))
                .hasText("This page needs order-service, which services.yml does not list.");
        assertThat(browser.faults()).isEmpty();
    }

    private static RequestOptions meetingFor(int seats, String token) {
        return RequestOptions.create()
                .setHeader("Authorization", "Bearer " + token)
                .setData(Map.of("title", "Ward round", "seats", seats));
    }

    private static void sendUnreadableCommand(Platform platform) throws InterruptedException, ExecutionException {
        var broken = new ProducerRecord<>("pharmacy_commands", "key", "{\"sagaId\": ");
        broken.headers().add("ce_type", "BookPharmacy.v1".getBytes(UTF_8)).add("ce_id", "1".getBytes(UTF_8));
        try (var producer = new KafkaProducer<>(platform.kafka(), new StringSerializer(), new StringSerializer())) {
            producer.send(broken).get();
        }
    }
}
