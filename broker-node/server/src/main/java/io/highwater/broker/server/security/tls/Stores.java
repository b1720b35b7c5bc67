package io.highwater.broker.server.security.tls;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.broker.server.config.InvalidConfigurationException;
import io.highwater.broker.server.config.ListenerConfig;
import io.highwater.broker.settings.Setting;
import io.highwater.broker.settings.Settings;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.KeyStore.PrivateKeyEntry;
import java.security.PrivateKey;
import java.security.UnrecoverableKeyException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/// Reads the key store and trust store of the `ssl.*` settings: JKS, PKCS12 or PEM, from files or inline. Blocking. An
/// unreadable store throws [InvalidConfigurationException], which names the file but not the password.
public record Stores(ListenerConfig config) {
    private static final String PEM = "PEM";
    private static final int MAX_BYTES = 4_000_000;

    /// Returns the private keys with their certificate chains; empty if no key store is configured.
    List<PrivateKeyEntry> keys() {
        String location = config.get(Settings.SSL_KEYSTORE_LOCATION);
        String inline = inline(Settings.SSL_KEYSTORE_KEY, Settings.SSL_KEYSTORE_LOCATION);
        try {
            if (!inline.isEmpty()) {
                return pemKey(inline + config.get(Settings.SSL_KEYSTORE_CERTIFICATE_CHAIN));
            }
            if (location.isEmpty()) {
                return List.of();
            }
            return config.get(Settings.SSL_KEYSTORE_TYPE).equalsIgnoreCase(PEM)
                    ? pemKey(pem(location, Settings.SSL_KEYSTORE_TYPE))
                    : storedKeys(location);
        } catch (IOException | GeneralSecurityException | RuntimeException e) {
            throw unreadable(inline.isEmpty() ? "ssl.keystore.location = " + location : "ssl.keystore.key", e);
        }
    }

    private List<PrivateKeyEntry> pemKey(String text) throws GeneralSecurityException {
        List<X509Certificate> chain = Pem.certificates(text);
        PrivateKey key = Pem.key(text, chain.getFirst(), config.get(Settings.SSL_KEY_PASSWORD));
        return List.of(new PrivateKeyEntry(key, chain.toArray(X509Certificate[]::new)));
    }

    private List<PrivateKeyEntry> storedKeys(String location) throws GeneralSecurityException, IOException {
        String password = config.get(Settings.SSL_KEYSTORE_PASSWORD);
        String ofKey = config.get(Settings.SSL_KEY_PASSWORD);
        var protection = new KeyStore.PasswordProtection((ofKey.isEmpty() ? password : ofKey).toCharArray());
        KeyStore store = open(location, Settings.SSL_KEYSTORE_TYPE, password);
        var keys = new ArrayList<PrivateKeyEntry>();
        for (String alias : Collections.list(store.aliases())) {
            if (store.isKeyEntry(alias) && store.getEntry(alias, protection) instanceof PrivateKeyEntry key) {
                keys.add(key);
            }
        }
        if (keys.isEmpty()) {
            throw new GeneralSecurityException("it has no private key");
        }
        return keys;
    }

    /// Returns a trust manager for the configured trust store, or else for the JVM's default one.
    public X509TrustManager trust() {
        String location = config.get(Settings.SSL_TRUSTSTORE_LOCATION);
        try {
            var factory = TrustManagerFactory.getInstance(config.get(Settings.SSL_TRUSTMANAGER_ALGORITHM));
            factory.init(trustStore(location));
            var trust = (X509TrustManager) factory.getTrustManagers()[0];
            if (!location.isEmpty() && trust.getAcceptedIssuers().length == 0) {
                throw new GeneralSecurityException("it has no trusted certificate, or needs ssl.truststore.password");
            }
            return trust;
        } catch (IOException | GeneralSecurityException | RuntimeException e) {
            throw unreadable(
                    location.isEmpty() ? "ssl.truststore.certificates" : "ssl.truststore.location = " + location, e);
        }
    }

    private @Nullable KeyStore trustStore(String location) throws GeneralSecurityException, IOException {
        String inline = inline(Settings.SSL_TRUSTSTORE_CERTIFICATES, Settings.SSL_TRUSTSTORE_LOCATION);
        String type = config.get(Settings.SSL_TRUSTSTORE_TYPE);
        if (inline.isEmpty() && location.isEmpty()) {
            return null;
        }
        if (inline.isEmpty() && !type.equalsIgnoreCase(PEM)) {
            return open(location, Settings.SSL_TRUSTSTORE_TYPE, config.get(Settings.SSL_TRUSTSTORE_PASSWORD));
        }
        KeyStore store = empty();
        for (X509Certificate certificate :
                Pem.certificates(inline.isEmpty() ? pem(location, Settings.SSL_TRUSTSTORE_TYPE) : inline)) {
            store.setCertificateEntry("trusted-" + store.size(), certificate);
        }
        return store;
    }

    /// Returns an inline PEM setting, unless the listener has its own file, which takes precedence.
    private String inline(Setting<String> text, Setting<String> location) {
        return config.own(location).isPresent() ? "" : config.get(text);
    }

    /// Creates an empty in-memory key store.
    static KeyStore empty() throws GeneralSecurityException, IOException {
        var store = KeyStore.getInstance("JKS");
        store.load(null, null);
        return store;
    }

    private static String pem(String location, Setting<String> typeSetting) throws IOException {
        try (var in = new FileInputStream(file(location).toFile())) {
            return new InputStreamReader(in, UTF_8.newDecoder()).readAllAsString();
        } catch (CharacterCodingException e) {
            throw new IOException("it is no PEM text in UTF-8; check %s".formatted(typeSetting.name()), e);
        }
    }

    private KeyStore open(String location, Setting<String> typeSetting, String password)
            throws GeneralSecurityException, IOException {
        String type = config.get(typeSetting);
        var store = KeyStore.getInstance(type);
        Path file = file(location);
        try (var in = new FileInputStream(file.toFile())) {
            store.load(in, password.isEmpty() ? null : password.toCharArray());
            return store;
        } catch (IOException e) {
            throw new IOException(
                    "with %s=%s (JKS, PKCS12 or PEM): %s".formatted(typeSetting.name(), type, e.getMessage()), e);
        }
    }

    /// Rejects devices and large files, which could fill the heap: administrators can set any path at runtime.
    private static Path file(String location) throws IOException {
        Path file = Path.of(location);
        if (Files.exists(file) && (!Files.isRegularFile(file) || Files.size(file) > MAX_BYTES)) {
            throw new IOException("it must be a file of at most %s bytes".formatted(MAX_BYTES));
        }
        return file;
    }

    private InvalidConfigurationException unreadable(String what, Exception failure) {
        return config.unusable("%s cannot be used: %s"
                .formatted(
                        what,
                        failure instanceof UnrecoverableKeyException
                                ? "ssl.key.password does not open the key"
                                : failure.getMessage()));
    }

    /// Returns a value that changes whenever the settings or the files do.
    Object version() {
        return List.of(
                config,
                version(config.get(Settings.SSL_KEYSTORE_LOCATION)),
                version(config.get(Settings.SSL_TRUSTSTORE_LOCATION)));
    }

    private static String version(String location) {
        if (location.isEmpty()) {
            return "none";
        }
        try {
            Path file = Path.of(location);
            var attributes = Files.readAttributes(file, BasicFileAttributes.class);
            return "%s %s %s %s"
                    .formatted(
                            attributes.fileKey(),
                            attributes.lastModifiedTime(),
                            attributes.size(),
                            Files.isReadable(file));
        } catch (IOException | InvalidPathException _) {
            return "missing";
        }
    }
}
