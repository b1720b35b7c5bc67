package io.highwater.broker.server.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// What a sound store does not show.
class S3StoreTest {
    private final Queue<Map.Entry<Integer, String>> answers = new ConcurrentLinkedQueue<>();
    private HttpServer server;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", exchange -> {
            Map.Entry<Integer, String> answer = answers.poll();
            if (answer != null) {
                exchange.sendResponseHeaders(answer.getKey(), 0);
                exchange.getResponseBody().write(answer.getValue().getBytes(UTF_8));
                exchange.close();
            }
        });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private S3Store store(Duration patience) {
        var bucket = new S3Bucket(
                URI.create("http://127.0.0.1:" + server.getAddress().getPort()), "b", "p", true);
        return new S3Store(bucket, new S3Signer("us-east-1", "id", "secret", ""), patience);
    }

    /// The example "GET Object" of Amazon's API reference.
    @Test
    void signsAHostStyleRequestAsAmazonDoes() {
        URI uri =
                new S3Bucket(URI.create("https://s3.amazonaws.com:443"), "examplebucket", "", false).object("test.txt");
        var signer = new S3Signer("us-east-1", "AKIAIOSFODNN7EXAMPLE", "wJalrXUtnFEMI/K7MDENG/bPxRfiCYEXAMPLEKEY", "");
        var headers = Map.of("range", "bytes=0-9", S3Signer.CONTENT_HASH, Digests.sha256Hex(new byte[0]));

        assertThat(signer.sign("GET", uri, headers, Instant.parse("2013-05-24T00:00:00Z"))
                        .get("authorization"))
                .endsWith("Signature=f0e8bdb87c964420e857bd35b5d6ed310bd44f0170aba48dd91039c6036bdb41");
    }

    @Test
    void goesOnAfterThrottlingAndAfterAnEmptyPage() {
        answers.add(Map.entry(503, "<Error><Code>SlowDown</Code></Error>"));
        answers.add(Map.entry(200, "<R><NextContinuationToken>a+b=</NextContinuationToken></R>"));
        answers.add(Map.entry(200, "<R><Contents><Key>p/f/a&amp;b</Key></Contents></R>"));
        try (var store = store(Duration.ofMinutes(1))) {
            assertThat(store.list("f/")).containsExactly("f/a&b");
        }
    }

    @Test
    void anotherServersNotFoundIsNoMissingObjectAndIsNotRepeated() {
        answers.add(Map.entry(404, "<html>Credential=id</html>"));
        try (var store = store(Duration.ofMinutes(1))) {
            assertThatThrownBy(() -> store.get("manifest"))
                    .hasMessageEndingWith("/b/p/ answers 404; check highwater.remote.s3.endpoint");
        }
    }

    @Test
    void givesUpOnAStoreThatStopsReading() {
        try (var store = store(Duration.ofMillis(200))) {
            assertThatThrownBy(() -> store.put("segment", ObjectStore.Content.of(new byte[16_000_000])))
                    .isInstanceOf(StoreException.class)
                    .hasMessageContaining("silent");
        }
    }
}
