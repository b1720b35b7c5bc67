package io.highwater.broker.server.security.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.broker.server.config.ListenerConfig;
import io.highwater.broker.settings.Settings;
import java.io.IOException;
import java.net.URLEncoder;
import java.util.concurrent.Callable;
import org.jose4j.json.JsonUtil;
import org.jose4j.jwa.AlgorithmConstraints;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.jwt.JwtClaims;
import org.jose4j.jwt.consumer.JwtConsumerBuilder;
import org.jose4j.lang.JoseException;

/// The JWT with which this node authenticates to other nodes: from a file, a client credentials grant, or unsigned.
///
/// Thread-safety: any thread; may block.
final class NodeToken {
    private static final int UNSIGNED_MINUTES = 60;

    private final Callable<String> source;
    private String token = "";
    private long renewAtMs;
    private long expiresAtMs;

    NodeToken(ListenerConfig config, Jaas jaas, IdentityProvider provider) {
        String url = config.get(Settings.OAUTH_TOKEN_ENDPOINT_URL);
        if (url.isEmpty()) {
            String user = jaas.required(config, "unsecuredLoginStringClaim_sub");
            this.source = () -> unsigned(user);
        } else if (IdentityProvider.isFile(url)) {
            this.source = () -> provider.get(url).strip();
        } else {
            String id = config.get(Settings.OAUTH_CLIENT_ID).isEmpty()
                    ? jaas.required(config, "clientId")
                    : config.get(Settings.OAUTH_CLIENT_ID);
            String secret = config.get(Settings.OAUTH_CLIENT_SECRET).isEmpty()
                    ? jaas.required(config, "clientSecret")
                    : config.get(Settings.OAUTH_CLIENT_SECRET);
            String scope = jaas.options().getOrDefault("scope", config.get(Settings.OAUTH_SCOPE));
            String form = "grant_type=client_credentials"
                    + (scope.isEmpty() ? "" : "&scope=" + URLEncoder.encode(scope, UTF_8));
            this.source = () -> String.valueOf(
                    JsonUtil.parseJson(provider.post(url, id, secret, form)).get("access_token"));
        }
    }

    /// Returns the token, and requests a new one once half of its remaining lifetime has passed.
    synchronized String get() throws LoginFailedException {
        long nowMs = System.currentTimeMillis();
        if (nowMs >= renewAtMs) {
            try {
                String next = source.call();
                expiresAtMs = new JwtConsumerBuilder()
                        .setSkipAllValidators()
                        .setDisableRequireSignature()
                        .setSkipSignatureVerification()
                        .build()
                        .processToClaims(next)
                        .getExpirationTime()
                        .getValueInMillis();
                token = next;
            } catch (Exception e) {
                if (nowMs >= expiresAtMs) {
                    throw new LoginFailedException("this node gets no token: "
                            + (e instanceof IOException ? e.getMessage() : "the answer is no JWT with an expiry"));
                }
            }
            renewAtMs = nowMs + (expiresAtMs - nowMs) / 2;
        }
        return token;
    }

    private static String unsigned(String user) throws JoseException {
        var claims = new JwtClaims();
        claims.setSubject(user);
        claims.setIssuedAtToNow();
        claims.setExpirationTimeMinutesInTheFuture(UNSIGNED_MINUTES);
        var jwt = new JsonWebSignature();
        jwt.setAlgorithmConstraints(AlgorithmConstraints.ALLOW_ONLY_NONE);
        jwt.setAlgorithmHeaderValue("none");
        jwt.setPayload(claims.toJson());
        return jwt.getCompactSerialization();
    }
}
