package io.highwater.order;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.highwater.testing.TestDatabase;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.http.MediaType;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.web.client.RestClient;

/// Tests that a request's spans are exported over OTLP to a configured collector.
@SpringBootTest(webEnvironment = WebEnvironment.RANDOM_PORT, properties = "highwater.bootstrap-servers=localhost:1")
@Tag("full")
class TraceExportIT {
    static {
        TestDatabase.useForServices();
    }

    private static final String TRACE = "4bf92f3577b34da6a3ce929d0e0e4799";
    private static final List<byte[]> RECEIVED = new CopyOnWriteArrayList<>();
    private static final HttpServer COLLECTOR = collector();

    @LocalServerPort
    private int port;

    @DynamicPropertySource
    static void exportTo(DynamicPropertyRegistry properties) {
        properties.add(
                "management.opentelemetry.tracing.export.otlp.endpoint",
                () -> "http://localhost:%s/v1/traces"
                        .formatted(COLLECTOR.getAddress().getPort()));
        properties.add("management.opentelemetry.tracing.export.schedule-delay", () -> "100ms");
    }

    @AfterAll
    static void stop() {
        COLLECTOR.stop(0);
    }

    @Test
    void theCallersTraceReachesTheCollector() {
        RestClient.create("http://localhost:" + port)
                .post()
                .uri("/orders")
                .header("traceparent", "00-" + TRACE + "-00f067aa0ba902b7-01")
                .contentType(MediaType.APPLICATION_JSON)
                .body("{\"userId\": \"alice\", \"lines\": [{\"sku\": \"book\", \"quantity\": 1}]}")
                .retrieve()
                .toBodilessEntity();

        await().atMost(Duration.ofMinutes(2))
                .untilAsserted(() -> assertThat(RECEIVED).anySatisfy(spans -> {
                    // Protobuf encodes the trace id as 16 raw bytes, and names as plain strings.
                    assertThat(HexFormat.of().formatHex(spans)).contains(TRACE);
                    assertThat(new String(spans, StandardCharsets.ISO_8859_1)).contains("order-service", "/orders");
                }));
    }

    private static HttpServer collector() {
        try {
            var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
            server.createContext("/v1/traces", exchange -> {
                RECEIVED.add(exchange.getRequestBody().readAllBytes());
                exchange.sendResponseHeaders(200, -1);
                exchange.close();
            });
            server.start();
            return server;
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }
}
