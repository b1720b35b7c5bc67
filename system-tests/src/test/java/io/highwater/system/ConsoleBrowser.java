package io.highwater.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.deque.html.axecore.playwright.AxeBuilder;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.ColorScheme;
import io.highwater.runner.platform.Addresses;
import io.highwater.runner.platform.Ports;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// The machine's Chromium, pointed at the console of a platform.
final class ConsoleBrowser implements AutoCloseable {
    static final String ZONE = "Asia/Tokyo";

    /// Rewrites the pictures in `docs/console`, and runs axe on each. This takes minutes.
    private static final boolean TAKES_SCREENSHOTS = Boolean.getBoolean("console.screenshots");
    private static final double PATIENCE_MS = 120_000;
    private static final int WIDTH = 1280;
    private static final int NARROW = 360;
    private static final int HEIGHT = 860;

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
        PlaywrightAssertions.setDefaultAssertionTimeout(PATIENCE_MS);
    }

    /// With cookies of its own.
    Page newVisitor() {
        BrowserContext context = browser.newContext(new Browser.NewContextOptions()
                .setBaseURL(address)
                .setTimezoneId(ZONE)
                .setViewportSize(WIDTH, HEIGHT));
        context.setDefaultTimeout(PATIENCE_MS);
        context.onWebError(error -> faults.add(error.error()));
        context.onConsoleMessage(message -> {
            if (message.text().contains("Content Security Policy")) {
                faults.add(message.text());
            }
        });
        return context.newPage();
    }

    /// Errors of scripts, and whatever the pages tried to run or load against their policy.
    List<String> faults() {
        return faults;
    }

    /// Checks that a page is whole and fits a phone.
    void inspect(Page page) {
        page.waitForLoadState();
        assertThat(page.locator("footer").textContent()).contains(ZONE);
        page.setViewportSize(NARROW, HEIGHT);
        assertThat((int) page.evaluate("document.documentElement.scrollWidth"))
                .as("width of %s", page.url())
                .isLessThanOrEqualTo(NARROW);
        page.setViewportSize(WIDTH, HEIGHT);
    }

    /// The same for a page of which the manual has a picture.
    void inspect(Page page, String picture) {
        inspect(page);
        if (!TAKES_SCREENSHOTS) {
            return;
        }
        page.mouse().move(0, 0);
        page.evaluate("scrollTo(0, 0)");
        for (ColorScheme scheme : List.of(ColorScheme.DARK, ColorScheme.LIGHT)) {
            page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(scheme));
            String file = "%s-%s.png".formatted(picture, scheme.name().toLowerCase(Locale.ROOT));
            page.screenshot(new Page.ScreenshotOptions()
                    .setMask(List.of(page.locator("td:text-is('log.dirs') + td")))
                    .setMaskColor("#8591a1")
                    .setPath(Path.of(System.getProperty("repository.root"), "docs/console", file)));
            new AxeBuilder(page)
                    .analyze()
                    .getViolations()
                    .forEach(rule -> faults.add("%s: %s: %s"
                            .formatted(
                                    file,
                                    rule.getHelp(),
                                    rule.getNodes().getFirst().getHtml())));
        }
    }

    @Override
    public void close() {
        playwright.close();
    }
}
