package io.highwater.broker.compatibility.security;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.jwk.RsaJsonWebKey;
import org.jose4j.jwk.RsaJwkGenerator;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.jwt.JwtClaims;
import org.jose4j.jwt.NumericDate;
import org.jose4j.lang.JoseException;

/// An OAuth provider on loopback that serves its keys over HTTPS, and a token for any client id over HTTP.
final class Issuer implements AutoCloseable {
    private final HttpsServer keys;
    private final HttpServer tokens;
    private final List<RsaJsonWebKey> published = new CopyOnWriteArrayList<>();

    Issuer(Authority authority) throws Exception {
        rotateKey();
        authority.issue("issuer", "issuer", 1);
        char[] password = Authority.PASSWORD.toCharArray();
        var managers = KeyManagerFactory.getInstance("SunX509");
        managers.init(KeyStore.getInstance(Path.of(authority.pkcs12("issuer")).toFile(), password), password);
        var tls = SSLContext.getInstance("TLS");
        tls.init(managers.getKeyManagers(), null, null);
        var loopback = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        keys = HttpsServer.create(
                loopback, 0, "/", exchange -> answer(exchange, new JsonWebKeySet(published).toJson()));
        keys.setHttpsConfigurator(new HttpsConfigurator(tls));
        keys.start();
        tokens = HttpServer.create(loopback, 0, "/", exchange -> {
            String basic =
                    exchange.getRequestHeaders().getFirst("Authorization").substring("Basic ".length());
            answer(
                    exchange,
                    "{\"access_token\": \"%s\"}"
                            .formatted(token(new String(Base64.getDecoder().decode(basic), UTF_8).split(":")[0])));
        });
        tokens.start();
    }

    private static void answer(HttpExchange exchange, String json) throws IOException {
        try (exchange) {
            exchange.getRequestBody().readAllBytes();
            exchange.getResponseHeaders().add("Content-Type", "application/json");
            exchange.sendResponseHeaders(200, json.length());
            exchange.getResponseBody().write(json.getBytes(UTF_8));
        }
    }

    String keysUrl() {
        return "https://localhost:%s/keys".formatted(keys.getAddress().getPort());
    }

    String tokenUrl() {
        return "http://127.0.0.1:%s/token".formatted(tokens.getAddress().getPort());
    }

    /// Adds a new signing key. Tokens signed with earlier keys stay valid.
    void rotateKey() throws JoseException {
        RsaJsonWebKey key = RsaJwkGenerator.generateJwk(2048);
        key.setKeyId("key-" + published.size());
        published.add(key);
    }

    /// Issues a token. Users such as `expired` or `other-issuer` get a token with that defect.
    String token(String user) {
        var claims = new JwtClaims();
        long now = Instant.now().getEpochSecond();
        claims.setSubject(user);
        claims.setIssuer(user.equals("other-issuer") ? "other" : "shop");
        claims.setAudience(user.equals("other-audience") ? "other" : "kafka");
        claims.setIssuedAt(NumericDate.fromSeconds(now - 200));
        claims.setExpirationTime(NumericDate.fromSeconds(user.equals("expired") ? now - 100 : now + 3_600));
        RsaJsonWebKey key = published.getLast();
        var jwt = new JsonWebSignature();
        jwt.setPayload(claims.toJson());
        jwt.setKeyIdHeaderValue(key.getKeyId());
        jwt.setAlgorithmHeaderValue("RS256");
        try {
            jwt.setKey((user.equals("forged") ? RsaJwkGenerator.generateJwk(2048) : key).getPrivateKey());
            return jwt.getCompactSerialization();
        } catch (JoseException e) {
            throw new IllegalStateException(e);
        }
    }

    static String unsigned(String user) {
        var base64 = Base64.getUrlEncoder().withoutPadding();
        long now = Instant.now().getEpochSecond();
        String claims = "{\"sub\":\"%s\",\"iss\":\"shop\",\"aud\":\"kafka\",\"iat\":%s,\"exp\":%s}"
                .formatted(user, now - 1, now + 3_600);
        return base64.encodeToString("{\"alg\":\"none\"}".getBytes(UTF_8)) + "."
                + base64.encodeToString(claims.getBytes(UTF_8)) + ".";
    }

    @Override
    public void close() {
        keys.stop(0);
        tokens.stop(0);
    }
}
