package io.highwater.broker.server.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.Collectors;

/// A loopback fake of one S3 bucket and of STS `AssumeRoleWithWebIdentity`, for behavior that MinIO cannot simulate. It
/// verifies no signatures and handles one request at a time.
public final class FakeAws implements AutoCloseable {
    public static final String BUCKET = "history";

    private static final Duration SESSION = Duration.ofSeconds(3);

    private final HttpServer server;
    private final NavigableMap<String, byte[]> objects = new TreeMap<>();
    private final List<Request> writes = new CopyOnWriteArrayList<>();
    private volatile Function<Request, Optional<Answer>> rule = _ -> Optional.empty();
    private final List<String> webIdentities = new CopyOnWriteArrayList<>();

    /// @param session the session token: the web identity, `@` and the expiry time
    public record Request(String method, String key, String session, Instant time) {}

    public record Answer(int status, String body) {
        public static Answer error(int status, String code) {
            return new Answer(status, "<Error><Code>%s</Code></Error>".formatted(code));
        }
    }

    public FakeAws() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", exchange -> {
            try (exchange) {
                byte[] body = exchange.getRequestBody().readAllBytes();
                if (exchange.getRequestMethod().equals("POST")) {
                    send(exchange, assumeRole(new String(body, UTF_8)));
                } else {
                    serve(exchange, body);
                }
            }
        });
        server.start();
    }

    public String endpoint() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /// Sets a rule that can override the response to an S3 request.
    public void setRule(Function<Request, Optional<Answer>> rule) {
        this.rule = rule;
    }

    /// Adds a valid web identity token. All others are rejected as expired.
    public void acceptWebIdentity(String token) {
        webIdentities.add(token);
    }

    /// Returns the successful writes to keys with the suffix.
    public List<Request> writes(String suffix) {
        return writes.stream().filter(write -> write.key.endsWith(suffix)).toList();
    }

    private Answer assumeRole(String form) {
        var webIdentity = webIdentities.stream()
                .filter(token -> List.of(form.split("&")).contains("WebIdentityToken=" + token))
                .findFirst();
        if (webIdentity.isEmpty()) {
            return new Answer(400, """
                <ErrorResponse><Error><Code>ExpiredTokenException</Code><Message>Token expired</Message></Error></ErrorResponse>
                """);
        }
        return new Answer(200, """
            <AssumeRoleWithWebIdentityResponse><AssumeRoleWithWebIdentityResult><Credentials>
            <AccessKeyId>id</AccessKeyId><SecretAccessKey>secret</SecretAccessKey>
            <SessionToken>%s@%2$s</SessionToken><Expiration>%2$s</Expiration>
            </Credentials></AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>
            """.formatted(webIdentity.get(), Instant.now().plus(SESSION)));
    }

    private void serve(HttpExchange exchange, byte[] body) throws IOException {
        Headers headers = exchange.getRequestHeaders();
        var request = new Request(
                exchange.getRequestMethod(),
                exchange.getRequestURI().getPath().replaceFirst("/" + BUCKET + "/?", ""),
                Objects.toString(headers.getFirst("X-Amz-Security-Token"), ""),
                Instant.now());
        Optional<Answer> refusal = rule.apply(request).or(() -> refusal(request, headers));
        if (refusal.isPresent()) {
            send(exchange, refusal.get());
        } else if (request.key.isEmpty()) {
            send(exchange, listing(exchange.getRequestURI().getQuery().replaceFirst(".*prefix=([^&]*).*", "$1")));
        } else if (request.method.equals("DELETE")) {
            objects.remove(request.key);
            exchange.sendResponseHeaders(204, -1);
        } else if (request.method.equals("PUT")) {
            objects.put(request.key, body);
            writes.add(request);
            exchange.getResponseHeaders().add("ETag", version(request.key));
            exchange.sendResponseHeaders(200, -1);
        } else {
            download(exchange, request.key, headers.getFirst("Range"));
        }
    }

    private Optional<Answer> refusal(Request request, Headers headers) {
        boolean exists = objects.containsKey(request.key);
        String expected = headers.getFirst("If-Match");
        if (!request.session.isEmpty()
                && Instant.parse(request.session.replaceFirst(".*@", "")).isBefore(request.time)) {
            return Optional.of(Answer.error(400, "ExpiredToken"));
        }
        if (exists
                && (headers.containsKey("If-None-Match")
                        || (expected != null && !expected.equals(version(request.key))))) {
            return Optional.of(Answer.error(412, "PreconditionFailed"));
        }
        return exists || request.key.isEmpty() || !request.method.equals("GET")
                ? Optional.empty()
                : Optional.of(Answer.error(404, "NoSuchKey"));
    }

    private Answer listing(String prefix) {
        return new Answer(
                200,
                objects.tailMap(prefix).keySet().stream()
                        .takeWhile(key -> key.startsWith(prefix))
                        .map(key -> "<Contents><Key>" + key + "</Key></Contents>")
                        .collect(Collectors.joining("", "<ListBucketResult>", "</ListBucketResult>")));
    }

    private void download(HttpExchange exchange, String key, String range) throws IOException {
        byte[] content = objects.get(key);
        exchange.getResponseHeaders().add("ETag", version(key));
        if (range == null) {
            send(exchange, 200, content);
        } else {
            String[] ends = range.split("[=-]", -1);
            send(exchange, 206, Arrays.copyOfRange(content, Integer.parseInt(ends[1]), Integer.parseInt(ends[2]) + 1));
        }
    }

    private String version(String key) {
        return '"' + Digests.sha256Hex(objects.get(key)) + '"';
    }

    private static void send(HttpExchange exchange, Answer answer) throws IOException {
        send(exchange, answer.status, answer.body.getBytes(UTF_8));
    }

    private static void send(HttpExchange exchange, int status, byte[] body) throws IOException {
        exchange.sendResponseHeaders(status, body.length);
        exchange.getResponseBody().write(body);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
