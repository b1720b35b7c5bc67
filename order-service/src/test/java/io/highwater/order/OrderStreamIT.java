package io.highwater.order;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.order.ordering.OrderCommandHandler;
import io.highwater.order.ordering.OrderService;
import io.highwater.testing.TestDatabase;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.web.server.LocalServerPort;

/// An order's way as server-sent events, read line by line as they come.
@SpringBootTest(webEnvironment = WebEnvironment.RANDOM_PORT, properties = "highwater.bootstrap-servers=localhost:1")
@Timeout(180)
class OrderStreamIT {
    static {
        TestDatabase.useForServices();
    }

    @LocalServerPort
    private int port;

    @Autowired
    private OrderService placeOrder;

    @Autowired
    private OrderCommandHandler saga;

    private final HttpClient client = HttpClient.newHttpClient();
    private final UUID id = UUID.randomUUID();

    @BeforeEach
    void place() {
        placeOrder.place(id, "alice", List.of(new OrderService.Item("book", 2)));
    }

    @AfterEach
    void disconnect() {
        client.shutdownNow();
    }

    @Test
    void eachStatusArrivesWhenItIsReachedAndTheStreamEndsByItself() throws Exception {
        var lines = open("").body().iterator();
        var seen = new ArrayList<String>();
        seen.add(nextData(lines));

        saga.confirm(id);
        seen.add(nextData(lines));
        saga.ship(id);
        lines.forEachRemaining(seen::add);

        assertThat(seen.get(0)).contains("\"status\":\"PENDING\"");
        assertThat(seen.get(1)).contains("\"status\":\"CONFIRMED\"");
        assertThat(String.join("\n", seen)).contains("id:3", "\"status\":\"SHIPPED\"", "\"trackingNumber\":\"HW");
    }

    @Test
    void aStreamGoesOnAfterTheLastEventThatTheClientHas() throws Exception {
        saga.confirm(id);
        saga.ship(id);

        assertThat(ids(open("1"))).containsExactly("id:2", "id:3");
        assertThat(open("3").statusCode()).as("tells an EventSource to stop").isEqualTo(204);
    }

    @Test
    void anOrderAtItsEndIsToldAsAWhole() throws Exception {
        saga.reject(id, "OUT_OF_STOCK", "no book is left");

        var response = open("");

        assertThat(response.headers().firstValue("Content-Type").orElseThrow()).startsWith("text/event-stream");
        assertThat(String.join("\n", response.body().toList())).contains("id:1", "id:2", "\"reason\":\"OUT_OF_STOCK\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"x", "-1", "2", "99999999999"})
    void anUnknownEventIsAProblem(String lastEventId) throws Exception {
        var response = open(lastEventId);

        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(response.headers().firstValue("Content-Type")).contains("application/problem+json");
        assertThat(response.body().toList().toString()).contains("Last-Event-ID", lastEventId);
    }

    @Test
    void anUnknownOrderIsAProblemEvenForWhoWantsEvents() throws Exception {
        var response = open("", UUID.randomUUID());

        assertThat(response.statusCode()).isEqualTo(404);
        assertThat(response.headers().firstValue("Content-Type")).contains("application/problem+json");
    }

    private static String nextData(java.util.Iterator<String> lines) {
        var line = lines.next();
        while (!line.startsWith("data:")) {
            line = lines.next();
        }
        return line;
    }

    private static List<String> ids(HttpResponse<Stream<String>> response) {
        return response.body().filter(line -> line.startsWith("id:")).toList();
    }

    private HttpResponse<Stream<String>> open(String lastEventId) throws Exception {
        return open(lastEventId, id);
    }

    private HttpResponse<Stream<String>> open(String lastEventId, UUID order) throws Exception {
        var request = HttpRequest.newBuilder(URI.create("http://localhost:%s/orders/%s/events".formatted(port, order)))
                .header("Accept", "text/event-stream")
                .timeout(Duration.ofSeconds(120));
        if (!lastEventId.isEmpty()) {
            request.header("Last-Event-ID", lastEventId);
        }
        return client.send(request.build(), BodyHandlers.ofLines());
    }
}
