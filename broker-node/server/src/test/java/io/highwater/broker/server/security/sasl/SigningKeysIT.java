package io.highwater.broker.server.security.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.highwater.broker.server.config.ListenerConfig;
import io.highwater.broker.server.config.SecurityProtocol;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.Key;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jose4j.jwk.EcJwkGenerator;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.keys.EllipticCurves;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
class SigningKeysIT {
    private final CountDownLatch answers = new CountDownLatch(1);
    private final AtomicInteger readings = new AtomicInteger();

    @Test
    void aProviderThatHangsHoldsUpNoLoginWithAKnownKeyAndIsAskedOnce() throws Exception {
        var key = EcJwkGenerator.generateJwk(EllipticCurves.P256);
        key.setKeyId("known");
        HttpServer provider = provider(new JsonWebKeySet(key).toJson());
        var config = new ListenerConfig(
                "CLIENT",
                SecurityProtocol.SASL_PLAINTEXT,
                Map.of(
                        "sasl.oauthbearer.jwks.endpoint.url",
                        "http://127.0.0.1:" + provider.getAddress().getPort(),
                        "sasl.oauthbearer.jwks.endpoint.refresh.ms",
                        "1"));
        var keys = new SigningKeys(config, new IdentityProvider(config, new Jaas("module", Map.of())));
        try (var logins = Executors.newVirtualThreadPerTaskExecutor()) {
            await().until(() -> {
                keys.refreshWhenOld();
                return readings.get() == 2;
            });
            List<Future<Key>> unknown = Stream.generate(
                            () -> logins.submit(() -> keys.resolveKey(token("unknown"), List.of())))
                    .limit(200)
                    .toList();

            assertThat(keys.resolveKey(token("known"), List.of())).isEqualTo(key.getPublicKey());
            await().until(() -> unknown.stream().filter(Future::isDone).count() >= 200 - 16);
            assertThat(readings).hasValue(2);
            answers.countDown();
        } finally {
            provider.stop(0);
        }
    }

    /// Starts a key set server that responds immediately only to the first request.
    private HttpServer provider(String keySet) throws IOException {
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(Thread::startVirtualThread);
        server.createContext("/", exchange -> {
            try (exchange) {
                if (readings.incrementAndGet() > 1) {
                    answers.await();
                }
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write(keySet.getBytes(UTF_8));
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        });
        server.start();
        return server;
    }

    private static JsonWebSignature token(String keyId) {
        var token = new JsonWebSignature();
        token.setAlgorithmHeaderValue("ES256");
        token.setKeyIdHeaderValue(keyId);
        return token;
    }
}
