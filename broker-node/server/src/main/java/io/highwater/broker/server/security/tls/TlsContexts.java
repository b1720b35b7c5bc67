package io.highwater.broker.server.security.tls;

import io.highwater.broker.server.config.ListenerConfig;
import io.highwater.broker.settings.Settings;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.Security;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECKey;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/// The TLS contexts built from one version of a listener's stores. Immutable.
///
/// @param server null without a private key, if the node uses this listener only to connect to other nodes
record TlsContexts(
        List<Identity> identities,
        X509TrustManager trust,
        @Nullable SslContext server,
        SslContext client) {
    private static final int MAX_SESSIONS = 1_000;

    /// @throws InvalidConfigurationException if the settings or the stores are unusable
    static TlsContexts load(ListenerConfig config) {
        var stores = new Stores(config);
        List<Identity> identities = stores.keys().stream().map(Identity::of).toList();
        X509TrustManager trust = stores.trust();
        try {
            KeyManagerFactory keys = keyManagers(config, identities);
            var server = SslContextBuilder.forServer(keys).trustManager(trust).clientAuth(clientAuth(config));
            String nameCheck = config.get(Settings.SSL_ENDPOINT_IDENTIFICATION).toUpperCase(Locale.ROOT);
            var client = SslContextBuilder.forClient()
                    .keyManager(keys)
                    .trustManager(trust)
                    .endpointIdentificationAlgorithm(nameCheck.isEmpty() ? null : nameCheck);
            boolean isNative = suitsBoringSsl(config, identities);
            // BoringSSL rejects client certificates with Ed25519, RSA-PSS or P-521 keys.
            boolean acceptsNatively = isNative && (clientAuth(config) == ClientAuth.NONE || wantsBoringSsl(config));
            return new TlsContexts(
                    identities,
                    trust,
                    identities.isEmpty() ? null : build(server, config, acceptsNatively),
                    build(client, config, isNative));
        } catch (IOException | GeneralSecurityException | RuntimeException e) {
            throw config.unusable("TLS cannot be set up: " + e.getMessage());
        }
    }

    private static KeyManagerFactory keyManagers(ListenerConfig config, List<Identity> identities)
            throws GeneralSecurityException, IOException {
        KeyStore store = Stores.empty();
        char[] noPassword = {};
        for (Identity identity : identities) {
            if (!identity.isPair()) {
                throw new GeneralSecurityException(
                        "the key does not belong to the first certificate, " + identity.subject());
            }
            store.setKeyEntry(
                    "key-" + store.size(),
                    identity.key(),
                    noPassword,
                    identity.chain().toArray(X509Certificate[]::new));
        }
        var factory = KeyManagerFactory.getInstance(config.get(Settings.SSL_KEYMANAGER_ALGORITHM));
        factory.init(store, noPassword);
        return factory;
    }

    /// Returns the client authentication mode. A SASL listener uses only its listener-specific setting (KIP-684).
    private static ClientAuth clientAuth(ListenerConfig config) {
        String wanted = config.protocol().usesSasl()
                ? config.own(Settings.SSL_CLIENT_AUTH).orElse("none")
                : config.get(Settings.SSL_CLIENT_AUTH);
        return switch (wanted) {
            case "required" -> ClientAuth.REQUIRE;
            case "requested" -> ClientAuth.OPTIONAL;
            default -> ClientAuth.NONE;
        };
    }

    /// Whether BoringSSL is usable: it cannot restrict TLS 1.3 cipher suites, and has fewer key types than the JVM.
    private static boolean suitsBoringSsl(ListenerConfig config, List<Identity> identities) {
        return provider(config).isEmpty()
                && config.get(Settings.SSL_CIPHER_SUITES).isEmpty()
                && Set.of("TLSv1.2", "TLSv1.3").containsAll(config.get(Settings.SSL_ENABLED_PROTOCOLS))
                && identities.stream()
                        .map(Identity::key)
                        .allMatch(key -> key.getAlgorithm().equals("RSA")
                                || (key instanceof ECKey curve
                                        && curve.getParams().getOrder().bitLength() <= 384))
                && OpenSsl.isAvailable();
    }

    private static boolean wantsBoringSsl(ListenerConfig config) {
        return config.get(Settings.SSL_PROVIDER).equalsIgnoreCase("BoringSSL");
    }

    /// Returns the name of the JVM security provider; empty for the default.
    private static String provider(ListenerConfig config) {
        return wantsBoringSsl(config) ? "" : config.get(Settings.SSL_PROVIDER);
    }

    private static SslContext build(SslContextBuilder builder, ListenerConfig config, boolean isNative)
            throws IOException {
        String provider = provider(config);
        if (!provider.isEmpty() && Security.getProvider(provider) == null) {
            throw new IOException("ssl.provider = %s: this JVM has no such provider".formatted(provider));
        }
        List<String> suites = config.get(Settings.SSL_CIPHER_SUITES);
        SslContext context = builder.sslProvider(isNative ? SslProvider.OPENSSL : SslProvider.JDK)
                .sslContextProvider(provider.isEmpty() ? null : Security.getProvider(provider))
                .protocols(config.get(Settings.SSL_ENABLED_PROTOCOLS))
                .ciphers(suites.isEmpty() ? null : suites)
                .sessionCacheSize(MAX_SESSIONS)
                .build();
        // Create an engine now, because only that detects unknown protocols and cipher suites.
        ReferenceCountUtil.release(context.newEngine(ByteBufAllocator.DEFAULT));
        return context;
    }
}
