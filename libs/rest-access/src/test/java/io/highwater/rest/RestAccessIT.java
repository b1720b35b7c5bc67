package io.highwater.rest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/// Tests one service without tokens, and one that is configured with only the address of an OpenID provider.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RestAccessIT {
    private RSAKey key;
    private HttpServer provider;
    private ConfigurableApplicationContext open;
    private ConfigurableApplicationContext secured;
    private Caller outsideARequestWithoutTokens;

    @RestController
    @EnableAutoConfiguration
    static class Service {
        @RequestMapping({"/who", "/actuator/prometheus"})
        String who() {
            return "I am " + Caller.name("olga");
        }

        @Bean
        OwnHost advertised() {
            return new OwnHost("shop-1.internal");
        }
    }

    @BeforeAll
    void start() throws Exception {
        key = new RSAKeyGenerator(2048).generate();
        provider = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        publish(
                "/.well-known/openid-configuration",
                "{\"issuer\": \"%1$s\", \"jwks_uri\": \"%1$s/keys\"}".formatted(issuer()));
        publish("/keys", new JWKSet(key).toString());
        provider.start();
        open = SpringApplication.run(
                Service.class,
                "--server.port=0",
                "--management.server.port=0",
                "--management.server.address=127.0.0.1",
                "--spring.application.name=shop-service",
                "--highwater.rest.hosts=Shop.example",
                "--highwater.rest.origins=https://front.example/");
        outsideARequestWithoutTokens = Caller.current();
        secured = SpringApplication.run(
                Service.class,
                "--server.port=0",
                "--spring.security.oauth2.resourceserver.jwt.audiences=",
                "--spring.security.oauth2.resourceserver.jwt.issuer-uri=" + issuer());
    }

    @AfterAll
    void stop() {
        open.close();
        secured.close();
        provider.stop(0);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        GET /who                 | localhost:8081        |                                 | I am olga
        GET /who                 | [::1]:8081            |                                 | I am olga
        GET /who                 | 192.0.2.7             |                                 | I am olga
        GET /who                 | shop-service:8080     |                                 | I am olga
        GET /who                 | shop.example:8081     |                                 | I am olga
        GET /who                 | shop-1.internal:8081  |                                 | I am olga
        GET /who                 | other.example         |                                 | highwater.rest.hosts
        GET /who                 | localhost.example     |                                 | highwater.rest.hosts
        GET /who                 | 127.0.0.1.example     |                                 | highwater.rest.hosts
        GET /actuator/prometheus | other.example         |                                 | I am olga
        GET /who                 | localhost             | Sec-Fetch-Site: cross-site      | I am olga
        POST /who                | localhost             |                                 | I am olga
        POST /who                | localhost:8081        | Origin: http://localhost:8081   | I am olga
        POST /who                | localhost             | Sec-Fetch-Site: same-origin     | I am olga
        POST /who                | localhost             | Origin: https://front.example   | I am olga
        POST /who                | localhost:8081        | Origin: http://localhost:3000   | highwater.rest.origins
        POST /who                | localhost             | Origin: null                    | highwater.rest.origins
        DELETE /who              | localhost             | Sec-Fetch-Site: same-site       | highwater.rest.origins
        """)
    void withoutTokensOtherSitesAreRefusedAndToldTheSetting(
            String request, String host, @Nullable String header, String answer) throws IOException {
        assertThat(send(open, "server", request, host, header))
                .startsWith(answer.startsWith("I am") ? "HTTP/1.1 200" : "HTTP/1.1 403")
                .contains(answer);
    }

    @Test
    void aManagementPortIsGuardedToo() throws IOException {
        assertThat(send(open, "management", "GET /actuator", "localhost", null)).startsWith("HTTP/1.1 200");
        assertThat(send(open, "management", "GET /actuator", "other.example", null))
                .startsWith("HTTP/1.1 403");
    }

    @ParameterizedTest
    @CsvSource({"erik, highwater, 200", "erik, wiki, 401", "erik, , 401", ", highwater, 403"})
    void aTokenNeedsTheAudienceAndNamesWhoActs(@Nullable String subject, @Nullable String audience, int status)
            throws IOException, JOSEException {
        var claims = new JWTClaimsSet.Builder()
                .issuer(issuer())
                .subject(subject)
                .audience(audience)
                .claim("scope", "operator");
        var token = new SignedJWT(new JWSHeader(JWSAlgorithm.RS256), claims.build());
        token.sign(new RSASSASigner(key));

        String answer =
                send(secured, "server", "POST /who", "any.example", "Authorization: Bearer " + token.serialize());

        assertThat(answer).startsWith("HTTP/1.1 " + status);
        assertThat(answer.contains("I am erik")).isEqualTo(status == 200);
    }

    @Test
    void aThreadWithoutALoginIsAnOperatorOnlyWhereNoServiceNeedsTokens() {
        assertThat(outsideARequestWithoutTokens.customer()).isEmpty();
        assertThatThrownBy(Caller::current).hasMessageContaining("The caller is not known");
    }

    private String issuer() {
        return "http://127.0.0.1:" + provider.getAddress().getPort();
    }

    private void publish(String path, String json) {
        provider.createContext(path, call -> {
            try (call) {
                call.getResponseHeaders().set("Content-Type", "application/json");
                call.sendResponseHeaders(200, 0);
                call.getResponseBody().write(json.getBytes(UTF_8));
            }
        });
    }

    /// Uses a raw socket, because the JDK's HTTP client does not allow setting `Host`.
    private static String send(
            ConfigurableApplicationContext service, String server, String request, String host, @Nullable String header)
            throws IOException {
        int port = service.getEnvironment().getRequiredProperty("local.%s.port".formatted(server), Integer.class);
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.getOutputStream()
                    .write("%s HTTP/1.0\r\nHost: %s\r\n%s\r\n"
                            .formatted(request, host, header == null ? "" : header + "\r\n")
                            .getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }
}
