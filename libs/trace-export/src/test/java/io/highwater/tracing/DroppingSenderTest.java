package io.highwater.tracing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import zipkin2.reporter.urlconnection.URLConnectionSender;

@ExtendWith(OutputCaptureExtension.class)
class DroppingSenderTest {
    @Test
    void anOutageIsTwoLines(CapturedOutput log) throws IOException {
        var statuses = new ConcurrentLinkedQueue<>(List.of(202, 503, 503, 202, 202));
        var zipkin = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", exchange -> {
            try (exchange) {
                exchange.getRequestBody().readAllBytes();
                exchange.sendResponseHeaders(statuses.remove(), -1);
            }
        });
        zipkin.start();
        String endpoint =
                "http://localhost:%s/api/v2/spans".formatted(zipkin.getAddress().getPort());

        try (var sender = new DroppingSender(URLConnectionSender.create(endpoint))) {
            for (int left = statuses.size(); left > 0; left--) {
                sender.send(List.of("{}".getBytes(UTF_8)));
            }
        } finally {
            zipkin.stop(0);
        }

        assertThat(log.getOut().lines())
                .satisfiesExactly(
                        line -> assertThat(line).contains("spans are dropped", "503"),
                        line -> assertThat(line).contains("takes spans again"));
    }
}
