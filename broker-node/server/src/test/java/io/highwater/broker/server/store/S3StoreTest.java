package io.highwater.broker.server.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests failures that a healthy store does not produce. The server stops responding when its queue is empty.
class S3StoreTest {
    private static final ObjectStore.Content SMALL = ObjectStore.Content.of(new byte[10]);

    private final Queue<HttpHandler> answers = new ConcurrentLinkedQueue<>();
    private final List<Headers> requests = new CopyOnWriteArrayList<>();
    private HttpServer server;
    private S3Store store;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", exchange -> {
            requests.add(exchange.getRequestHeaders());
            HttpHandler answer = answers.poll();
            if (answer != null) {
                try (exchange) {
                    answer.handle(exchange);
                }
            }
        });
        server.start();
        store = store(Duration.ofMinutes(1));
    }

    @AfterEach
    void stop() {
        store.close();
        server.stop(0);
    }

    private S3Store store(Duration idleLimit) {
        URI endpoint = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
        return new S3Store(
                new S3Bucket(Optional.of(endpoint), "us-east-1", "logs", "p", true),
                S3Credentials.fixed("id", "secret", ""),
                idleLimit);
    }

    private void answer(int status, String body) {
        answers.add(exchange -> {
            exchange.getResponseHeaders().add("ETag", "\"no MD5\"");
            exchange.sendResponseHeaders(status, body.length());
            exchange.getResponseBody().write(body.getBytes(UTF_8));
        });
    }

    private void refuse(int status, String code, String reason) {
        answer(status, "<Error><Code>%s</Code><Message>%s</Message></Error>".formatted(code, reason));
    }

    @Test
    void aWriteHasOnlyTheChecksumThatAllStoresKnow() {
        answer(200, "");
        store.put("segment", SMALL);

        Headers sent = requests.getFirst();
        assertThat(sent.getFirst("Content-MD5")).isEqualTo("pjyQzDaErYsKIXamqP6QBQ==");
        assertThat(sent.getFirst("Content-Length")).isEqualTo("10");
        assertThat(sent.keySet()).noneMatch(name -> name.matches("(?i).*(checksum|trailer|encoding|expect).*"));
    }

    @Test
    void goesOnAfterAnErrorAConflictAndAnEmptyPage() {
        refuse(500, "InternalError", "");
        refuse(409, "ConditionalRequestConflict", "");
        answer(200, "<R><NextContinuationToken>a+b=</NextContinuationToken></R>");
        answer(200, "<R><Contents><Key>p/f/a&amp;b</Key></Contents></R>");

        assertThat(store.list("f/")).containsExactly("f/a&b");
    }

    /// Cloudflare R2 requires one second between two writes to a key.
    @Test
    @Tag("full")
    void aThrottledWriteIsRepeatedAfterASecondAtTheEarliest() {
        refuse(429, "TooManyRequests", "");
        answer(200, "");
        long beginNs = System.nanoTime();

        assertThat(store.replace("manifest", ObjectStore.ABSENT, new byte[1])).isPresent();
        assertThat(Duration.ofNanos(System.nanoTime() - beginNs)).isGreaterThanOrEqualTo(Duration.ofSeconds(1));
    }

    @ParameterizedTest
    @CsvSource({"200, 4, abc", "200, 0, ab", "200, 0, abcd", "206, 4, abcd"})
    void anotherRangeIsNoDamagedObject(int status, int position, String body) {
        answer(status, body);
        assertThatThrownBy(() -> store.read("segment", position, 3, (_, _) -> {}))
                .isInstanceOf(StoreException.class)
                .hasMessageEndingWith("check highwater.remote.s3.endpoint");
    }

    @Test
    void anotherServersNotFoundIsNoMissingObjectAndIsNotRepeated() {
        answer(404, "<html>Credential=id</html>");
        assertThatThrownBy(() -> store.get("manifest"))
                .hasMessageEndingWith("/logs/p/ answers 404; check highwater.remote.s3.endpoint");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            AccessDenied          | Access Denied.               | (Access Denied.); allow the node s3:GetObject
            AccessDenied          | No right to kms:Decrypt      | (No right to kms:Decrypt); check the bucket's KMS key
            KMS.DisabledException | The key is disabled          | (The key is disabled); check the bucket's KMS key
            AccessDenied          | Locked&#10;  by a retention  | (Locked by a retention); check the node's rights
            InvalidAccessKeyId    | The key 'id' is not valid    | (The key '[hidden]' is not valid); correct highwater
            """)
    void aRefusalHasTheStoresReasonAndAdviceThatFitsIt(String code, String reason, String message) {
        refuse(403, code, reason);
        assertThatThrownBy(() -> store.put("segment", SMALL))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining("answers 403 " + code + " " + message);
    }

    @Test
    void refusalsThatDifferOnlyInTheirObjectAreOneKind() {
        assertThat(kindOf("No right to s3:PutObject on logs/0/20.log"))
                .isEqualTo(kindOf("No right to s3:PutObject on logs/1/70.log"))
                .isNotEqualTo(kindOf("The object is locked"));
    }

    private String kindOf(String reason) {
        refuse(403, "AccessDenied", reason);
        return catchThrowableOfType(StoreException.class, () -> store.put("segment", SMALL))
                .kind();
    }

    @Test
    void theFailureOfAFileIsNeitherWrappedNorRepeated() {
        var diskFull = new UncheckedIOException(new IOException("no space"));
        answer(206, "abc");

        assertThatThrownBy(() -> store.read("segment", 0, 3, (_, _) -> {
                    throw diskFull;
                }))
                .isSameAs(diskFull);
        assertThat(requests).hasSize(1);
    }

    @Test
    void givesUpOnAStoreThatStopsReading() {
        try (var impatient = store(Duration.ofMillis(200))) {
            assertThatThrownBy(() -> impatient.put("segment", ObjectStore.Content.of(new byte[16_000_000])))
                    .isInstanceOf(StoreException.class)
                    .hasMessageContaining("silent");
        }
    }

    @Test
    void closingEndsACallThatWaits() {
        var call = CompletableFuture.runAsync(() -> store.get("manifest"));
        await().atMost(Duration.ofSeconds(30))
                .pollInterval(Duration.ofMillis(10))
                .until(() -> !requests.isEmpty());
        store.close();

        assertThatThrownBy(call::join).hasRootCauseMessage("the node stops");
    }
}
