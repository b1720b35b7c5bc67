package io.highwater.system;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.deque.html.axecore.playwright.AxeBuilder;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.ColorScheme;
import io.highwater.runner.directory.Addresses;
import io.highwater.runner.topology.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// Opens a platform's console in the locally installed Chromium.
final class ConsoleBrowser implements AutoCloseable {
    static final String ZONE = "Asia/Tokyo";

    /// Whether to regenerate the screenshots in `docs/console` and also check the dark theme. This takes minutes.
    private static final boolean TAKES_SCREENSHOTS = Boolean.getBoolean("console.screenshots");
    private static final double TIMEOUT_MS = 120_000;
    private static final int WIDTH = 1280;
    private static final int NARROW = 360;
    private static final int PHONE = 390;
    private static final int HEIGHT = 860;
    private static final String VIOLATIONS = """
        axe.run({resultTypes: ['violations'], preload: false})
            .then(result => result.violations.map(rule => `${rule.help}: ${rule.nodes[0].html}`))
        """;
    /// Script that finds badges and table headers that wrap inside a word or extend beyond the viewport.
    private static final String MISFITS = """
        [...document.querySelectorAll('.badge, th')].filter(element => {
            const text = document.createRange();
            text.selectNodeContents(element);
            const isBroken = !/[\\s-]/.test(element.textContent.trim()) && text.getClientRects().length > 1;
            return isBroken || element.getBoundingClientRect().right > innerWidth;
        }).map(element => element.outerHTML)
        """;
    private static final String AXE = axe();

    private final String address;
    private final Playwright playwright;
    private final Browser browser;
    private final List<String> faults = new ArrayList<>();

    ConsoleBrowser(Platform platform) {
        Path chromium = Installed.chromium().orElseThrow(() -> new AssertionError("chromium is not on the PATH"));
        address = Addresses.local(platform.directory().ports()).of(Ports.CONSOLE);
        playwright = Playwright.create(
                new Playwright.CreateOptions().setEnv(Map.of("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1")));
        browser = playwright
                .chromium()
                .launch(new BrowserType.LaunchOptions()
                        .setExecutablePath(chromium)
                        .setArgs(List.of("--disable-gpu", "--disable-quic")));
        PlaywrightAssertions.setDefaultAssertionTimeout(TIMEOUT_MS);
    }

    /// Opens a page in a new browser context, with its own cookies.
    Page newVisitor() {
        BrowserContext context = browser.newContext(new Browser.NewContextOptions()
                .setBaseURL(address)
                .setTimezoneId(ZONE)
                .setViewportSize(WIDTH, HEIGHT));
        context.setDefaultTimeout(TIMEOUT_MS);
        context.onWebError(error -> faults.add(error.error()));
        context.onConsoleMessage(message -> {
            if (message.text().contains("Content Security Policy")) {
                faults.add(message.text());
            }
        });
        return context.newPage();
    }

    /// Returns script errors, content security policy violations and axe's accessibility findings.
    List<String> faults() {
        return faults;
    }

    /// Checks that a page is complete, accessible, and fits a phone's screen.
    void inspect(Page page) {
        page.waitForLoadState();
        assertThat(page.locator("footer").textContent()).contains(ZONE);
        checkAccessibility(page);
        page.setViewportSize(NARROW, HEIGHT);
        assertThat((int) page.evaluate("document.documentElement.scrollWidth"))
                .as("width of %s", page.url())
                .isLessThanOrEqualTo(NARROW);
        assertThat((List<?>) page.evaluate(MISFITS))
                .as("misfits of %s", page.url())
                .isEmpty();
        page.setViewportSize(WIDTH, HEIGHT);
    }

    /// Inspects a page, and takes its screenshot for the manual if screenshots are enabled.
    void inspect(Page page, String picture) {
        inspect(page);
        if (!TAKES_SCREENSHOTS) {
            return;
        }
        page.mouse().move(0, 0);
        page.evaluate("scrollTo(0, 0)");
        page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(ColorScheme.DARK));
        checkAccessibility(page);
        shoot(page, picture + "-dark");
        page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(ColorScheme.LIGHT));
        shoot(page, picture + "-light");
    }

    /// Inspects a page, and takes its desktop and phone screenshots if screenshots are enabled.
    void inspectWithPhone(Page page, String picture) {
        inspect(page, picture);
        page.setViewportSize(PHONE, HEIGHT);
        checkAccessibility(page);
        if (TAKES_SCREENSHOTS) {
            shoot(page, picture + "-phone");
        }
        page.setViewportSize(WIDTH, HEIGHT);
    }

    /// Enters the reason for an action and submits the form.
    static void confirm(Page form, String reason) {
        form.getByLabel("Reason").fill(reason);
        form.keyboard().press("Enter");
    }

    /// Runs axe directly, because `AxeBuilder` opens a second page for each check.
    private void checkAccessibility(Page page) {
        if (page.evaluate("typeof axe").equals("undefined")) {
            page.evaluate(AXE);
        }
        ((List<?>) page.evaluate(VIOLATIONS)).forEach(violation -> faults.add(page.url() + ": " + violation));
    }

    private static void shoot(Page page, String picture) {
        page.screenshot(new Page.ScreenshotOptions()
                .setMask(List.of(page.locator("td:text-is('log.dirs') + td")))
                .setMaskColor("#8591a1")
                .setPath(Path.of(System.getProperty("repository.root"), "docs/console", picture + ".png")));
    }

    private static String axe() {
        try (var script = AxeBuilder.class.getResourceAsStream("/axe.min.js")) {
            return new String(Objects.requireNonNull(script).readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        playwright.close();
    }
}
