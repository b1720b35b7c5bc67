package io.highwater.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.highwater.console.audit.AuditLog;
import java.io.IOException;
import java.net.HttpCookie;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;

/// Tests the console with tokens, over HTTP. One stub server acts as the issuer, two services and the relay.
@Tag("full")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SignInIT {
    private final HttpClient http = HttpClient.newHttpClient();
    private final BlockingQueue<String> calls = new LinkedBlockingQueue<>();
    private RSAKey key;
    private HttpServer others;
    private ServerSocket noBroker;
    private ConfigurableApplicationContext console;

    @BeforeAll
    void start() throws Exception {
        key = new RSAKeyGenerator(2048).generate();
        others = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        String url = "http://127.0.0.1:" + others.getAddress().getPort();
        others.createContext("/keys", call -> answer(call, 200, new JWKSet(key).toString()));
        others.createContext("/orders", call -> {
            calls.add(call.getRequestURI() + " " + call.getRequestHeaders().getFirst("Authorization"));
            answer(call, 409, "{\"detail\": \"not <now>\"}");
        });
        others.start();
        noBroker = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        console = SpringApplication.run(
                ConsoleApplication.class,
                "--server.port=0",
                "--spring.security.oauth2.resourceserver.jwt.jwk-set-uri=" + url + "/keys",
                "--highwater.bootstrap-servers=127.0.0.1:" + noBroker.getLocalPort(),
                "--highwater.console.inventory-service=" + url + "/inventory",
                "--highwater.console.payment-service=",
                "--highwater.console.saga-orchestrator=" + url + "/orchestrator",
                "--highwater.console.notification-service=",
                "--highwater.console.notification-dead-letter-worker=",
                "--highwater.console.order-insights=",
                "--highwater.console.outbox-relay=" + url,
                "--highwater.console.order-service=" + url);
    }

    @AfterAll
    void stop() throws IOException {
        console.close();
        others.stop(0);
        noBroker.close();
        http.close();
    }

    @Test
    void aVisitorGetsTheFormWhichLeadsBackToThePage() throws Exception {
        var form = send(request("/cluster/topics"));

        assertThat(form.statusCode()).isEqualTo(401);
        assertThat(form.body())
                .contains("name=\"target\" value=\"/cluster/topics\"")
                .doesNotContain("malformed");
        assertThat(form.headers().map()).containsKey("content-security-policy").doesNotContainKey("set-cookie");
    }

    @ParameterizedTest
    @CsvSource({"/break, /break", "//other.test, /"})
    void anOperatorGetsACookieAndOneOfTheConsolesPages(String target, String location) throws Exception {
        String token = token("olga", "operator");

        var answer = send(post("/sign-in", "token=" + token.replace(".", ".%0A") + "&target=" + target)
                .header("Cookie", "highwater_token=old"));

        assertThat(answer.statusCode()).isEqualTo(303);
        assertThat(answer.headers().firstValue("Location")).hasValue(location);
        assertThat(answer.headers().allValues("Set-Cookie"))
                .singleElement()
                .asString()
                .matches("highwater_token=[\\w-]{43}; Path=/; HttpOnly; SameSite=Lax");
    }

    @Test
    void theCookieStandsForTheTokenUntilTheSignOutAndIsNoTokenItself() throws Exception {
        String token = token("olga", "operator");
        String cookie = HttpCookie.parse(send(post("/sign-in", "token=" + token))
                        .headers()
                        .firstValue("Set-Cookie")
                        .orElseThrow())
                .getFirst()
                .getValue();

        send(request("/orders").header("Cookie", "highwater_token=" + cookie));
        assertThat(calls.poll(10, TimeUnit.SECONDS)).endsWith("Bearer " + token);
        assertThat(send(request("/orders").header("Authorization", "Bearer " + cookie))
                        .statusCode())
                .isEqualTo(401);

        send(post("/sign-out", "").header("Cookie", "highwater_token=" + cookie));
        assertThat(send(request("/orders").header("Cookie", "highwater_token=" + cookie))
                        .body())
                .contains("Your sign-in has ended");
    }

    @Test
    void anActionIsLoggedBeforeItIsSentAndWithoutAnAnswerItsResultIsUnknown() throws Exception {
        var log = new ListAppender<ILoggingEvent>();
        log.start();
        ((Logger) LoggerFactory.getLogger(AuditLog.class)).addAppender(log);
        var loggedAtArrival = new CompletableFuture<Integer>();
        others.createContext("/actuator/relay", call -> answer(call, 200, "{\"sources\": {}}"));
        others.createContext("/actuator/relay/orders", call -> {
            loggedAtArrival.complete(log.list.size());
            call.close();
        });

        var page = send(post("/relay/sources/orders/pause", "reason=maintenance")
                .header("Authorization", "Bearer " + token("olga", "operator")));

        assertThat(page.statusCode()).isEqualTo(504);
        assertThat(page.body()).contains("The result is unknown");
        assertThat(loggedAtArrival).isCompletedWithValue(1);
        assertThat(log.list)
                .extracting(line -> line.getKeyValuePairs().toString())
                .satisfiesExactly(
                        first -> assertThat(first).contains("olga", "maintenance", "STARTED"),
                        second -> assertThat(second).contains("olga", "maintenance", "UNKNOWN"));
    }

    @Test
    void anOperatorReadsTheDataOfASagaAndSendsItASignal() throws Exception {
        String bearer = "Bearer " + token("olga", "operator");
        String saga = "/sagas/00000000-0000-7000-8000-000000000001";
        String waiting = """
            {"sagaId": "00000000-0000-7000-8000-000000000001", "orderId": "00000000-0000-7000-8000-000000000002",
             "type": "order", "state": "WAITING", "awaiting": {"step": "grant", "attempt": 1}, "signals": ["Granted.v1"]}
            """;
        others.createContext("/orchestrator" + saga, call -> answer(call, 200, waiting));
        others.createContext(
                "/orchestrator" + saga + "/data", call -> answer(call, 200, "{\"data\": {\"<ü>\": 19.90}}"));
        others.createContext("/orchestrator" + saga + "/signal", call -> {
            calls.add(call.getRequestHeaders().getFirst("Authorization")
                    + new String(call.getRequestBody().readAllBytes(), UTF_8));
            answer(call, 200, waiting);
        });
        String signal = "/attention" + saga + "/signal";

        var data = send(request(saga + "/data").header("Authorization", bearer));
        var form = send(request(signal).header("Authorization", bearer));
        var sent = send(post(signal, "type=Granted.v1&reason=phone&message={\"sum\":0.10}")
                .header("Authorization", bearer));

        assertThat(data.body()).contains("&lt;ü&gt;", "19.90", signal);
        assertThat(form.body()).contains("<option>Granted.v1");
        assertThat(sent.statusCode()).isEqualTo(303);
        assertThat(calls.poll()).contains(bearer, "Granted.v1", "phone", "\"message\":{\"sum\":0.10}");
    }

    @Test
    void aSagaThatIsNotAboutAnOrderIsListedAndHasAPage() throws Exception {
        String bearer = "Bearer " + token("olga", "operator");
        String saga = "/sagas/00000000-0000-7000-8000-000000000003";
        String trip = """
            {"sagaId": "00000000-0000-7000-8000-000000000003", "orderId": "<Oslo> 7", "type": "trip",
             "state": "COMPLETED", "step": "", "reason": "", "startedAt": "2026-01-01T00:00:00Z",
             "steps": [{"name": "pay", "kind": "PIVOT", "state": "SUCCEEDED", "topic": "payment_commands"}],
             "timeline": [{"at": "2026-01-01T00:00:00Z", "what": "STARTED", "actor": "saga", "step": "", "detail": "<why>"}]}
            """;
        others.createContext("/orchestrator/sagas", call -> answer(call, 200, "{\"items\": [" + trip + "]}"));
        others.createContext("/orchestrator" + saga, call -> answer(call, 200, trip));

        var retried = send(
                post("/attention" + saga + "/retry", "step=pay&reason=phone").header("Authorization", bearer));
        var list = send(request("/sagas").header("Authorization", bearer));
        var page = send(request(saga).header("Authorization", bearer));

        assertThat(retried.headers().firstValue("Location")).get().asString().endsWith(saga);
        assertThat(list.body()).contains(saga, "&lt;Oslo&gt; 7");
        assertThat(page.body()).contains("Saga of the trip", "payment-service", "&lt;why&gt;");
    }

    @Test
    void theDiagnosisAsksForHealthWithTheTokenWithoutWhichItHasNoDetails() throws Exception {
        String bearer = "Bearer " + token("olga", "operator");
        others.createContext(
                "/inventory/actuator/health",
                call -> answer(
                        call,
                        503,
                        bearer.equals(call.getRequestHeaders().getFirst("Authorization"))
                                ? "{\"status\": \"DOWN\", \"components\": {\"db\": {\"status\": \"DOWN\"}}}"
                                : "{\"status\": \"DOWN\"}"));

        var map = send(request("/").header("Authorization", bearer));

        assertThat(map.body()).contains("data-stop=\"database\" data-stop-name=\"inventory\"");
    }

    @Test
    void aTokenThatIsRefusedIsNotKeptAndTheFormSaysWhy() throws Exception {
        assertRefused(token("alice", "customer"), 403, "lacks the scope");
        assertRefused("a.b.c", 401, "is malformed");
        assertRefused(token("o".repeat(4_000), "operator"), 400, "may have 4000 characters");
    }

    @ParameterizedTest
    @CsvSource({"Cookie, highwater_token=, a%2Bb%26c", "Authorization, 'Bearer ', %7Bid%7D"})
    void aServiceIsCalledWithTheOperatorsTokenAndItsRefusalIsShown(String header, String prefix, String user)
            throws Exception {
        String token = token("olga", "operator");

        var page = send(request("/orders?q=" + user).header(header, prefix + token));

        assertThat(calls.poll(10, TimeUnit.SECONDS))
                .isEqualTo("/orders?userId=" + user + "&cursor=&limit=20 Bearer " + token);
        assertThat(page.body()).contains("olga", "order-service answers: not &lt;now&gt;");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/assets/console.css", "/actuator/health", "/actuator/health/readiness"})
    void styleAndHealthNeedNoValidToken(String path) throws Exception {
        assertThat(send(request(path).header("Cookie", "highwater_token=old")).statusCode())
                .isEqualTo(200);
    }

    @Test
    void onlyTheConsolesOwnPagesSignOut() throws Exception {
        var foreign = send(post("/sign-out", "").header("Sec-Fetch-Site", "cross-site"));
        var own = send(post("/sign-out", "").header("Cookie", "highwater_token=old"));

        assertThat(foreign.statusCode()).isEqualTo(403);
        assertThat(own.statusCode()).isEqualTo(303);
        assertThat(HttpCookie.parse(own.headers().firstValue("Set-Cookie").orElseThrow()))
                .singleElement()
                .returns("highwater_token", HttpCookie::getName)
                .returns("/", HttpCookie::getPath)
                .returns(true, HttpCookie::hasExpired);
    }

    private void assertRefused(String token, int status, String problem) throws Exception {
        var form = send(post("/sign-in", "target=/break&token=" + token));

        assertThat(form.statusCode()).isEqualTo(status);
        assertThat(form.body()).contains(problem, "value=\"/break\"").doesNotContain("/sign-out");
        assertThat(form.headers().map()).doesNotContainKey("set-cookie");
    }

    private String token(String user, String scope) throws JOSEException {
        var token = new SignedJWT(
                new JWSHeader(JWSAlgorithm.RS256),
                new JWTClaimsSet.Builder()
                        .subject(user)
                        .audience("highwater")
                        .claim("scope", scope)
                        .build());
        token.sign(new RSASSASigner(key));
        return token.serialize();
    }

    private HttpRequest.Builder post(String path, String form) {
        return request(path)
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(HttpRequest.BodyPublishers.ofString(form));
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(
                URI.create("http://127.0.0.1:" + console.getEnvironment().getProperty("local.server.port") + path));
    }

    private HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
        return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    private static void answer(HttpExchange call, int status, String json) throws IOException {
        try (call) {
            call.getResponseHeaders().set("Content-Type", "application/json");
            call.sendResponseHeaders(status, 0);
            call.getResponseBody().write(json.getBytes(UTF_8));
        }
    }
}
