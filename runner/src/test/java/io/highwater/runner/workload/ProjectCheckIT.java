package io.highwater.runner.workload;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Runs the `check.sh` of a new project on the books of two meetings, of which the venue has refused one.
@Tag("full")
class ProjectCheckIT {
    private static final ShellCommand CHECK =
            new ShellCommand("bash experiments/check.sh", Path.of("../project-template/generator/root"));

    /// The pages of the services, and the files of the run.
    private final Map<String, String> books = new ConcurrentHashMap<>();

    private HttpServer services;

    @TempDir
    private Path run;

    @BeforeEach
    void work() throws Exception {
        services = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, 0);
                String page = exchange.getRequestURI().getPath().substring(1);
                exchange.getResponseBody().write(books.getOrDefault(page, "[]").getBytes(UTF_8));
            }
        });
        services.start();
        books.put("meeting-counts", "[{\"state\":\"ANNOUNCED\",\"meetings\":7}]");
        assertThat(check("before").problem()).isEmpty();
        books.put("receipts", "a 6\nb 21\n");
        books.put("bookings", "[{\"id\":\"a\",\"quantity\":6}]");
        books.put("meeting-counts", """
            [{"state":"ANNOUNCED","meetings":9},{"state":"CONFIRMED","meetings":1},{"state":"CALLED_OFF","meetings":1}]\
            """);
        books.put("messages", """
            meetings_events\ta\tMeetingChanged.v1\t{"note":"AN EXTRA","state":"ANNOUNCED"}
            meetings_events\tb\tMeetingChanged.v1\t{"state":"ANNOUNCED"}
            venue_events\ta\tVenueBookingChanged.v1\t{"quantity":6}
            meetings_events\ta\tMeetingChanged.v1\t{"state":"CONFIRMED"}
            meetings_events\tb\tMeetingChanged.v1\t{"state":"CALLED_OFF"}
            """);
    }

    @AfterEach
    void stop() {
        services.stop(0);
    }

    @Test
    void booksThatBalancePass() throws Exception {
        var result = check("after");

        assertThat(result.problem()).as("%s", result).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        meeting-counts | :9            | :11                 | stored ANNOUNCED: 4, but should be 2
        bookings       | :6            | :12                 | stored seats: 12, but should be 6
        bookings       | (\\{.*})       | $1,$1               | stored bookings: 2, but should be 1
        bookings       | \\{.*}         | ''                  | stored bookings: 0, but should be 1
        messages       | (venue.*\\n)   | $1$1                | booking events of meeting a: 2, but should be 1
        messages       | (.*CONF.*\\n)  | $1$1                | ends of meeting a: 2, but should be 1
        messages       | .*CALLED.*\\n  | ''                  | ends of meeting b: 0, but should be 1
        messages       | CONFIRMED     | CALLED_OFF          | no meeting was confirmed
        receipts       | (a 6\\n)       | $1$1                | meetings that have ended: 2, but should be 3
        receipts       | b 21\\n        | ''                  | meetings that have ended: 2, but should be 1
        """)
    void aLostOrDoubledEffectIsNamed(String book, String pattern, String replacement, String complaint)
            throws Exception {
        books.computeIfPresent(book, (_, text) -> text.replaceAll(pattern, replacement));

        var result = check("after");

        assertThat(result.problem()).hasValue("'bash experiments/check.sh' ended with exit code 1");
        assertThat(result.output()).contains(complaint);
    }

    private ShellCommand.Result check(String phase) throws IOException, InterruptedException {
        for (String file : new String[] {"receipts", "messages"}) {
            Files.writeString(run.resolve(file), books.getOrDefault(file, ""));
        }
        String url = "http://localhost:" + services.getAddress().getPort();
        return CHECK.run(
                Map.of(
                        "HIGHWATER_PHASE",
                        phase,
                        "HIGHWATER_RUN",
                        run.toString(),
                        "HIGHWATER_URL_MEETINGS",
                        url,
                        "HIGHWATER_URL_VENUE",
                        url),
                run);
    }
}
