package io.highwater.order;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.order.ordering.OrderCommandHandler;
import io.highwater.order.ordering.OrderService;
import io.highwater.testing.TestDatabase;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Tests cancelling and returning an order over REST. The test simulates the saga.
@Tag("full")
@SpringBootTest(webEnvironment = WebEnvironment.RANDOM_PORT, properties = "highwater.bootstrap-servers=localhost:1")
class ChangedMindIT {
    static {
        TestDatabase.useForServices();
    }

    @LocalServerPort
    private int port;

    @Autowired
    private OrderService orderService;

    @Autowired
    private OrderCommandHandler saga;

    @Autowired
    private JdbcClient jdbc;

    private final UUID id = UUID.randomUUID();

    @BeforeEach
    void place() {
        orderService.place(id, "alice", List.of(new OrderService.Item("book", 2)));
    }

    @Test
    void aPendingOrderIsCancelledByItsSaga() throws Exception {
        var asked = ask("cancel", "{\"reason\": \"too slow\"}");
        var again = ask("cancel", "");

        assertThat(asked.statusCode()).isEqualTo(202);
        assertThat(json(asked).at("/cancellation/outcome").asString()).isEqualTo("REQUESTED");
        assertThat(again.statusCode()).isEqualTo(202);
        assertThat(events()).containsExactly("OrderPlaced.v1", "CancellationRequested.v1");

        saga.reject(id, "CANCELLED", "cancelled by the customer");
        var order = order();
        assertThat(order.get("status").asString()).isEqualTo("REJECTED");
        assertThat(order.at("/cancellation/outcome").asString()).isEqualTo("CANCELLED");
        assertThat(ask("cancel", "").statusCode()).isEqualTo(202);
    }

    @Test
    void anOperatorsNameAndReasonAreNotInTheOrder() throws Exception {
        ask("cancel", "{\"reason\": \"looks like fraud\", \"operator\": \"olga\"}");

        assertThat(order().at("/cancellation/byOperator").asBoolean()).isTrue();
        assertThat(order().toString()).doesNotContain("olga", "fraud");
    }

    @Test
    void aCancelThatLostTheRaceIsToldSo() throws Exception {
        ask("cancel", "");

        saga.confirm(id);

        var cancellation = order().get("cancellation");
        assertThat(cancellation.get("outcome").asString()).isEqualTo("TOO_LATE");
        assertThat(cancellation.get("detail").asString()).contains("POST /orders/" + id + "/return");
    }

    @Test
    void afterShippingACancelIsAConflictThatNamesTheReturn() throws Exception {
        ship();

        var response = ask("cancel", "");

        assertThat(response.statusCode()).isEqualTo(409);
        assertThat(response.headers().firstValue("Content-Type")).contains("application/problem+json");
        var violation = json(response).at("/violations/0");
        assertThat(violation.get("field").asString()).isEqualTo("status");
        assertThat(violation.get("value").asString()).isEqualTo("SHIPPED");
        assertThat(violation.get("reason").asString()).contains("POST /orders/" + id + "/return");
        assertThat(order().has("cancellation")).isFalse();
    }

    @Test
    void aShippedOrderComesBack() throws Exception {
        ship();

        var asked = ask("return", "{\"reason\": \"too small\"}");
        assertThat(asked.statusCode()).isEqualTo(202);
        assertThat(json(asked).get("status").asString()).isEqualTo("RETURNING");
        assertThat(ask("return", "").statusCode()).isEqualTo(202);
        saga.completeReturn(id);
        saga.completeReturn(id);

        var order = order();
        assertThat(order.get("status").asString()).isEqualTo("RETURNED");
        assertThat(order.get("trackingNumber").asString()).isNotEmpty();
        assertThat(events())
                .containsExactly(
                        "OrderPlaced.v1",
                        "OrderConfirmed.v1",
                        "OrderShipped.v1",
                        "ReturnRequested.v1",
                        "OrderReturned.v1",
                        "OrderReturned.v1");
        assertThat(ask("cancel", "").statusCode()).isEqualTo(409);
    }

    @Test
    void aRejectedReturnLeavesTheOrderWithItsCustomer() throws Exception {
        ship();
        ask("return", "");

        saga.rejectReturn(id, "NOT_CAPTURED", "nothing was paid for this order");

        assertThat(order().get("status").asString()).isEqualTo("RETURN_REJECTED");
        assertThat(order().get("reason").asString()).isEqualTo("NOT_CAPTURED");
        assertThat(ask("return", "").statusCode()).isEqualTo(409);
    }

    @Test
    void aChangeThatARestoreHasLostIsAnnouncedUnderTheSameId() {
        saga.confirm(id);
        jdbc.sql("DELETE FROM order_history WHERE order_id = ? AND status = 'CONFIRMED'")
                .param(id)
                .update();
        jdbc.sql("UPDATE orders SET status = 'PENDING' WHERE id = ?").param(id).update();

        saga.confirm(id);

        var ids = jdbc.sql("SELECT id FROM outbox_event WHERE subject = ? AND type = 'OrderConfirmed.v1'")
                .param(id.toString())
                .query(UUID.class)
                .list();
        assertThat(ids).hasSize(2).containsOnly(ids.getFirst());
    }

    @Test
    void onlyAShippedOrderCanComeBack() throws Exception {
        var pending = ask("return", "");
        saga.reject(id, "OUT_OF_STOCK", "");
        var rejected = ask("return", "");

        assertThat(pending.statusCode()).isEqualTo(409);
        assertThat(pending.body()).contains("POST /orders/" + id + "/cancel");
        assertThat(rejected.statusCode()).isEqualTo(409);
        assertThat(events()).containsExactly("OrderPlaced.v1", "OrderRejected.v1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        /orders/00000000-0000-7000-8000-000000000000/cancel |                        | 404 | orderId
        /orders/00000000-0000-7000-8000-000000000000/return |                        | 404 | orderId
        /orders/not-an-id/cancel                            |                        | 400 | id
        /orders/%s/cancel                                   | {"reason": 1}          | 400 | reason
        /orders/%s/cancel                                   | {"reason": "a\\u0000"} | 400 | reason
        /orders/%s/return                                   | {"because": "x"}       | 400 | because
        """)
    void aWrongRequestIsRefusedAndNothingChanges(String path, String body, int status, String field) throws Exception {
        var response = post(path.replace("%s", id.toString()), body == null ? "" : body);

        assertThat(response.statusCode()).isEqualTo(status);
        assertThat(json(response).at("/violations/0/field").asString()).isEqualTo(field);
        assertThat(events()).containsExactly("OrderPlaced.v1");
    }

    private void ship() {
        saga.confirm(id);
        saga.ship(id);
    }

    private HttpResponse<String> ask(String what, String body) throws Exception {
        return post("/orders/" + id + "/" + what, body);
    }

    private HttpResponse<String> post(String path, String body) throws Exception {
        var request = HttpRequest.newBuilder(URI.create("http://localhost:" + port + path))
                .POST(BodyPublishers.ofString(body));
        if (!body.isEmpty()) {
            request.header("Content-Type", "application/json");
        }
        return send(request);
    }

    private JsonNode order() throws Exception {
        return json(send(HttpRequest.newBuilder(URI.create("http://localhost:" + port + "/orders/" + id))));
    }

    private static HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
        try (var client = HttpClient.newHttpClient()) {
            return client.send(request.build(), BodyHandlers.ofString());
        }
    }

    private static JsonNode json(HttpResponse<String> response) {
        return JsonMapper.shared().readTree(response.body());
    }

    private List<String> events() {
        return jdbc.sql("SELECT type FROM outbox_event WHERE subject = :order ORDER BY created_at")
                .param("order", id.toString())
                .query(String.class)
                .list();
    }
}
