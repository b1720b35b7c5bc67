package io.highwater.console;

import static java.nio.charset.StandardCharsets.UTF_8;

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
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.highwater.catalog.ServiceCatalog;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;

/// A console, and one stub server that acts as an OpenID provider and as every service, below the service's name.
final class RunningConsole implements AutoCloseable {
    private static final String REALM = "/realms/staff";

    private final HttpClient http = HttpClient.newHttpClient();
    private final Map<String, HttpHandler> routes = new ConcurrentHashMap<>();
    private final List<RSAKey> keys = new CopyOnWriteArrayList<>();
    private final HttpServer others;
    private final ConfigurableApplicationContext console;

    RunningConsole(String bootstrapServers) throws IOException, JOSEException {
        others = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        others.createContext(
                "/",
                call -> routes.getOrDefault(call.getRequestURI().getPath(), it -> answer(it, 404, "{}"))
                        .handle(call));
        others.start();
        rotateKey();
        stub(REALM + "/.well-known/openid-configuration", """
            {"issuer": "%1$s", "jwks_uri": "%1$s/certs"}\
            """.formatted(issuer()));
        stub(REALM + "/certs", call -> answer(call, 200, new JWKSet(List.copyOf(keys)).toString()));
        var arguments = new ArrayList<>(List.of(
                "--server.port=0",
                "--spring.security.oauth2.resourceserver.jwt.issuer-uri=" + issuer(),
                "--highwater.bootstrap-servers=" + bootstrapServers));
        ServiceCatalog.current()
                .applications()
                .forEach(service ->
                        arguments.add("--highwater.console.%1$s=%2$s/%1$s".formatted(service.name(), url())));
        console = SpringApplication.run(ConsoleApplication.class, arguments.toArray(String[]::new));
    }

    void stub(String path, HttpHandler handler) {
        routes.put(path, handler);
    }

    void stub(String path, String json) {
        stub(path, call -> answer(call, 200, json));
    }

    /// Publishes a further key, and signs with it from now on.
    void rotateKey() throws JOSEException {
        keys.add(new RSAKeyGenerator(2048).keyID("key-" + keys.size()).generate());
    }

    JWTClaimsSet.Builder operator() {
        return new JWTClaimsSet.Builder()
                .issuer(issuer())
                .subject("olga")
                .audience(List.of("account", "highwater"))
                .claim("scope", "openid profile operator");
    }

    int port() {
        return Objects.requireNonNull(console.getEnvironment().getProperty("local.server.port", Integer.class));
    }

    String page(String path) throws IOException, InterruptedException, JOSEException {
        return get(path, operator()).body();
    }

    HttpResponse<String> get(String path, JWTClaimsSet.Builder claims)
            throws IOException, InterruptedException, JOSEException {
        return http.send(request(path, claims).build(), HttpResponse.BodyHandlers.ofString());
    }

    HttpResponse<String> post(String path, String form) throws IOException, InterruptedException, JOSEException {
        var request = request(path, operator())
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(HttpRequest.BodyPublishers.ofString(form));
        return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    String token(JWTClaimsSet.Builder claims) throws JOSEException {
        RSAKey key = keys.getLast();
        var token = new SignedJWT(
                new JWSHeader.Builder(JWSAlgorithm.RS256).keyID(key.getKeyID()).build(), claims.build());
        token.sign(new RSASSASigner(key));
        return token.serialize();
    }

    static void answer(HttpExchange call, int status, String json) throws IOException {
        try (call) {
            call.getResponseHeaders().set("Content-Type", "application/json");
            call.sendResponseHeaders(status, 0);
            call.getResponseBody().write(json.getBytes(UTF_8));
        }
    }

    private HttpRequest.Builder request(String path, JWTClaimsSet.Builder claims) throws JOSEException {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port() + path))
                .header("Authorization", "Bearer " + token(claims));
    }

    private String issuer() {
        return url() + REALM;
    }

    private String url() {
        return "http://127.0.0.1:" + others.getAddress().getPort();
    }

    @Override
    public void close() {
        console.close();
        others.stop(0);
        http.close();
    }
}
