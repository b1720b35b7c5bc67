package io.highwater.broker.server.store;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Uses a server that responds right after the request headers and then closes. In its responses, `|` is a line break.
class S3HttpClientTest {
    private final Queue<String> answers = new ConcurrentLinkedQueue<>();
    private ServerSocket server;
    private S3Store store;

    @BeforeEach
    void start() throws IOException {
        server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
        Thread.ofPlatform().daemon().start(this::serve);
        URI endpoint = URI.create("http://127.0.0.1:" + server.getLocalPort());
        store = new S3Store(
                new S3Bucket(Optional.of(endpoint), "us-east-1", "logs", "", true),
                S3Credentials.fixed("id", "secret", ""));
    }

    @AfterEach
    void stop() throws IOException {
        store.close();
        server.close();
    }

    /// Sends the queued responses, and repeats the last one.
    private void serve() {
        while (!server.isClosed()) {
            try (Socket client = server.accept()) {
                var head = new BufferedReader(new InputStreamReader(client.getInputStream(), US_ASCII));
                var _ = head.lines().anyMatch(String::isEmpty);
                String answer = answers.size() > 1 ? answers.remove() : answers.element();
                client.getOutputStream()
                        .write(("HTTP/1.1 " + answer).replace("|", "\r\n").getBytes(US_ASCII));
            } catch (IOException _) {
                // The test has ended, or the client has disconnected.
            }
        }
    }

    private void answerThenInFull(String first, int status, String body) {
        answers.add(first);
        answers.add(
                "%s OK|ETag: \"1\"|Connection: close|Content-Length: %s||%s".formatted(status, body.length(), body));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "206 OK|Date: now|",
                "206 OK|Content-Length: 6||abc",
                "206 OK|Content-Range: bytes 0-5/100||abc",
                "206 OK|Transfer-Encoding: chunked||3|abc|",
                "404 Not Found|Content-Length: 50||<Error>",
                "520 Unknown|Connection: close|Content-Length: 0||"
            })
    void aRangeThatBreaksOffIsNoShortObject(String first) {
        answerThenInFull(first, 206, "abcdef");
        var range = new byte[6];

        assertThat(store.read(
                        "segment", 0, 6, (piece, at) -> System.arraycopy(piece, 0, range, (int) at, piece.length)))
                .isTrue();
        assertThat(range).asString(US_ASCII).isEqualTo("abcdef");
    }

    @ParameterizedTest
    @ValueSource(strings = {"200 OK|ETag: \"1\"|", "200 OK|ETag: \"1\"|Content-Length: 50||<R>"})
    void anObjectOrAListingThatBreaksOffIsNotEmpty(String first) {
        String body = "<R><Contents><Key>f/a</Key></Contents></R>";
        answerThenInFull(first, 200, body);
        assertThat(store.list("f/")).containsExactly("f/a");

        answers.clear();
        answerThenInFull(first, 200, body);
        assertThat(store.get("manifest").orElseThrow().content()).hasSize(body.length());
    }

    @Test
    void theEarlyRefusalOfALargeUploadIsNoBrokenConnection() {
        answers.add("413 Too Large|Content-Length: 2||no");
        assertThatThrownBy(() -> store.put("segment", ObjectStore.Content.of(new byte[8_000_000])))
                .hasMessageEndingWith("answers 413; check the store's free space and limits");
    }
}
