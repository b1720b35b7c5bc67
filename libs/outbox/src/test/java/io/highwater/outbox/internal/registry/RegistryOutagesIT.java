package io.highwater.outbox.internal.registry;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchIOException;

import com.sun.net.httpserver.HttpServer;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Reads from a failing registry through `HttpURLConnection`, as Confluent's client does.
class RegistryOutagesIT {
    @ParameterizedTest
    @CsvSource({"200, true", "503, true", "401, true", "404, false", "422, false"})
    void aCutAnswerOrARefusalIsAnOutageButAnUnknownSchemaIsNot(int status, boolean isOutage) throws IOException {
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(status, 0);
            exchange.getResponseBody().write("{".getBytes(UTF_8));
            exchange.getResponseBody().flush();
            throw new IOException("the server closes the connection before its last chunk");
        });
        server.start();
        var schema = URI.create("http://localhost:%s/schemas/ids/1"
                .formatted(server.getAddress().getPort()));

        var failure = catchIOException(() -> {
            try (var answer = schema.toURL().openStream()) {
                answer.readAllBytes();
            }
        });
        server.stop(0);

        assertThat(RegistryOutages.explain(new IllegalStateException(failure))).isEqualTo(isOutage);
    }

    @Test
    void aRecordThatEndsTooEarlyIsNoOutage() {
        assertThat(RegistryOutages.explain(new IllegalStateException(new EOFException())))
                .isFalse();
    }
}
