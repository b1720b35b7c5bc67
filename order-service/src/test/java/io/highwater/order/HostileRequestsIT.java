package io.highwater.order;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.testing.TestDatabase;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.web.server.LocalServerPort;

/// Tests malformed requests, written to a raw socket. The servlet container rejects most of them itself, in the same
/// response format as the controllers.
@SpringBootTest(webEnvironment = WebEnvironment.RANDOM_PORT, properties = "highwater.bootstrap-servers=localhost:1")
@Tag("full")
class HostileRequestsIT {
    static {
        TestDatabase.useForServices();
    }

    private static final String HOST = "Host: localhost\r\n";

    @LocalServerPort
    private int port;

    @ParameterizedTest
    @CsvSource({
        "/orders/%00",
        "/orders/%zz",
        "/orders/a%2Fb",
        "/orders/a%5Cb",
        "/orders/%2e%2e%2f%2e%2e%2fetc",
        "/orders/<script>",
        "/orders/{id}",
        "/orders/a|b",
        "/orders/%c0%ae",
        "/orders/x;y=z",
        "/orders?limit=%00",
    })
    void aMalformedPathIsAProblem(String path) throws Exception {
        assertIsProblem(send("GET " + path + " HTTP/1.1\r\n" + HOST), 400);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        GET /orders HTTP/1.1                                    | 400
        GET /orders HTTP/1.1\\r\\nHost: a\\r\\nHost: b          | 400
        GET /orders HTTP/1.1\\r\\nHost: a b                     | 400
        GET /orders HTTP/3.9\\r\\nHost: localhost               | 505
        TRACE /orders HTTP/1.1\\r\\nHost: localhost             | 405
        BREW /orders HTTP/1.1\\r\\nHost: localhost              | 405
        POST /orders HTTP/1.1\\r\\nHost: localhost\\r\\nContent-Length: many | 400
        GET /orders HTTP/1.1\\r\\nHost: localhost\\r\\nAPI-Version: 99 | 400
        GET /orders HTTP/1.1\\r\\nHost: localhost\\r\\nAPI-Version: x  | 400
        """)
    void aMalformedRequestIsAProblem(String head, int status) throws Exception {
        assertIsProblem(send(head.replace("\\r\\n", "\r\n") + "\r\n"), status);
    }

    @Test
    void anEndlessHeaderIsAProblem() throws Exception {
        assertIsProblem(send("GET /orders HTTP/1.1\r\n" + HOST + "X: " + "x".repeat(20_000) + "\r\n"), 400);
    }

    private static void assertIsProblem(String response, int status) {
        assertThat(response).startsWith("HTTP/1.1 " + status);
        assertThat(response).containsIgnoringCase("content-type: application/problem+json");
        assertThat(response).contains("\"status\":" + status, "\"title\":").doesNotContain("Exception", "<html");
    }

    private String send(String head) throws IOException {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream().write((head + "Connection: close\r\n\r\n").getBytes(StandardCharsets.ISO_8859_1));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
