package io.highwater.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import io.highwater.runner.directory.Addresses;
import io.highwater.runner.topology.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Prints the console's page sizes, load times and memory usage. Runs only with `-Dit.test=ConsoleTrials`.
@ExtendWith(PlatformLifecycle.class)
class ConsoleTrials {
    private static final int VISITS = 5;
    private static final String FIRST_CONTENT = "performance.getEntriesByName('first-contentful-paint')[0]?.startTime";
    private static final String BYTES = """
        performance.getEntries().filter(entry => entry.initiatorType !== 'fetch')
            .reduce((sum, entry) => sum + (entry.transferSize ?? 0), 0)
        """;
    private static final String WATCH = """
        new Promise(resolve => {
            const rows = new Set();
            let updates = 0;
            new MutationObserver(changes => {
                updates++;
                changes.forEach(change => change.addedNodes.forEach(node => node.id && rows.add(node.id)));
            }).observe(document.querySelector('main'), {childList: true, subtree: true, characterData: true});
            setTimeout(() => resolve(`${updates / 30} updates and ${rows.size / 30} new orders a second`), 30_000);
        })
        """;

    private final Platform platform = Platform.separated();

    @Test
    void measure() throws Exception {
        printMemory("before the first page");
        Shop shop = Shop.of(platform);
        String order = shop.place("alice", "book", 1);
        shop.awaitStatus(order, "SHIPPED");
        try (var browser = new ConsoleBrowser(platform)) {
            try (Page page = visitor(browser)) {
                var load = CompletableFuture.supplyAsync(
                        () -> platform.runner(Duration.ofMinutes(8), "load", "--rate", "10", "--seconds", "60"));
                page.navigate("/orders");
                System.out.println("warming up: " + page.evaluate(WATCH));
                System.out.println("under load: " + page.evaluate(WATCH));
                assertThat(load.get().exitCode()).as(load.get().output()).isZero();
            }
            for (String path : List.of(
                    "/",
                    "/orders",
                    "/insights",
                    "/orders/" + order,
                    "/attention",
                    "/cluster",
                    "/cluster/topics/orders_events/records",
                    "/break")) {
                printFirstVisit(browser, path);
            }
            assertThat(browser.faults()).isEmpty();
        }
        printMemory("after all pages");
    }

    private void printFirstVisit(ConsoleBrowser browser, String path) {
        var timesMs = new ArrayList<Long>();
        Object bytes = 0;
        for (int visit = 0; visit < VISITS; visit++) {
            Page page = visitor(browser);
            page.navigate(path);
            timesMs.add(((Number) page.waitForFunction(FIRST_CONTENT).jsonValue()).longValue());
            bytes = page.evaluate(BYTES);
            page.context().close();
        }
        System.out.printf(
                "%s: %s bytes, first content after %s ms%n",
                path, bytes, timesMs.stream().sorted().toList());
    }

    private Page visitor(ConsoleBrowser browser) {
        Page page = browser.newVisitor();
        Addresses.in(platform.directory())
                .token()
                .ifPresent(token -> page.setExtraHTTPHeaders(Map.of("Authorization", "Bearer " + token)));
        return page;
    }

    private void printMemory(String when) throws IOException {
        long pid = platform.directory().handle(Ports.CONSOLE).orElseThrow().pid();
        var lines = Files.readAllLines(Path.of("/proc/" + pid + "/status"));
        System.out.println(when + ": "
                + lines.stream().filter(line -> line.matches("Vm(RSS|HWM).*")).toList());
    }
}
