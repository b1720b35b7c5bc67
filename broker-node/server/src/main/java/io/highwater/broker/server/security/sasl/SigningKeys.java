package io.highwater.broker.server.security.sasl;

import io.highwater.broker.server.config.ListenerConfig;
import io.highwater.broker.settings.Settings;
import java.io.IOException;
import java.security.Key;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jose4j.jwk.JsonWebKey;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.jwx.JsonWebStructure;
import org.jose4j.keys.resolvers.JwksVerificationKeyResolver;
import org.jose4j.keys.resolvers.VerificationKeyResolver;
import org.jose4j.lang.JoseException;
import org.jose4j.lang.UnresolvableKeyException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The public keys of an OAuth provider (JWKS). They are refreshed in the background when they are stale or a token has
/// an unknown key id. While the provider is unreachable, the known keys stay in use without delaying logins.
///
/// Thread-safety: any thread.
final class SigningKeys implements VerificationKeyResolver {
    private static final Logger LOG = LoggerFactory.getLogger(SigningKeys.class);
    /// The minimum time between key set requests, which clients could otherwise trigger with unknown key ids.
    private static final long MIN_PAUSE_MS = 1_000;

    /// How long a token with an unknown key waits for a reload. At most [#MAX_WAITING] wait at a time.
    private static final long TIMEOUT_MS = 2_000;

    private static final int MAX_WAITING = 16;

    private final IdentityProvider provider;
    private final String url;
    private final long refreshMs;
    private final Semaphore waiting = new Semaphore(MAX_WAITING);
    private volatile List<JsonWebKey> keys;
    private volatile long askedAtNs = System.nanoTime();

    /// The latest reload of the key set. Guarded by this object's lock.
    private Future<?> reading = CompletableFuture.completedFuture(null);

    SigningKeys(ListenerConfig config, IdentityProvider provider) {
        this.provider = provider;
        this.url = config.get(Settings.OAUTH_JWKS_ENDPOINT_URL);
        this.refreshMs =
                IdentityProvider.isFile(url) ? MIN_PAUSE_MS : config.get(Settings.OAUTH_JWKS_ENDPOINT_REFRESH_MS);
        try {
            this.keys = read(provider, url);
        } catch (IOException e) {
            throw config.unusable("sasl.oauthbearer.jwks.endpoint.url = %s: %s".formatted(url, e.getMessage()));
        }
    }

    @Override
    public Key resolveKey(JsonWebSignature token, List<JsonWebStructure> nesting) throws UnresolvableKeyException {
        String id = token.getKeyIdHeaderValue();
        if (keys.stream().noneMatch(key -> id == null || id.equals(key.getKeyId()))) {
            await(refreshAfter(MIN_PAUSE_MS));
        }
        return new JwksVerificationKeyResolver(keys).resolveKey(token, nesting);
    }

    /// Starts a reload if the refresh interval has passed.
    void refreshWhenOld() {
        var _ = refreshAfter(refreshMs);
    }

    private synchronized Future<?> refreshAfter(long ageMs) {
        if (reading.isDone() && System.nanoTime() - askedAtNs >= TimeUnit.MILLISECONDS.toNanos(ageMs)) {
            reading = CompletableFuture.runAsync(this::refresh, Thread::startVirtualThread);
        }
        return reading;
    }

    private void await(Future<?> newKeys) {
        if (!waiting.tryAcquire()) {
            return;
        }
        try {
            newKeys.get(TIMEOUT_MS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            LOG.debug("a login goes on without the newest keys: {}", e.toString());
        } finally {
            waiting.release();
        }
    }

    private void refresh() {
        try {
            keys = read(provider, url);
        } catch (IOException e) {
            LOG.warn("the keys at {} cannot be read, and the known ones stay in use: {}", url, e.getMessage());
        } finally {
            askedAtNs = System.nanoTime();
        }
    }

    private static List<JsonWebKey> read(IdentityProvider provider, String url) throws IOException {
        try {
            return new JsonWebKeySet(provider.get(url)).getJsonWebKeys();
        } catch (JoseException | IllegalArgumentException | ClassCastException e) {
            throw new IOException("there is no JSON Web Key Set", e);
        }
    }
}
