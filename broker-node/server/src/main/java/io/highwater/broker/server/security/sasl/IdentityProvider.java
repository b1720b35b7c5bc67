package io.highwater.broker.server.security.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.broker.server.config.ListenerConfig;
import io.highwater.broker.server.security.tls.Stores;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/// Reads from an OAuth provider over HTTP or HTTPS, or from a `file:` URL. Blocking.
final class IdentityProvider {
    private static final int TIMEOUT_MS = 5_000;
    private static final int MAX_BYTES = 1_000_000;

    private final Stores stores;

    /// @param jaas its `ssl.truststore.*` options specify the trusted certificates, as in Apache Kafka
    IdentityProvider(ListenerConfig config, Jaas jaas) {
        this.stores = new Stores(new ListenerConfig(config.name(), config.protocol(), jaas.options()));
    }

    static boolean isFile(String url) {
        return url.startsWith("file:");
    }

    String get(String url) throws IOException {
        if (!isFile(url)) {
            return read(connect(url));
        }
        try {
            return Files.readString(Path.of(URI.create(url.replace(" ", "%20"))))
                    .replace("\uFEFF", "");
        } catch (IOException e) {
            throw new IOException("cannot read %s: %s".formatted(url, e), e);
        }
    }

    /// Posts a form with HTTP Basic authentication.
    String post(String url, String user, String password, String form) throws IOException {
        HttpURLConnection connection = connect(url);
        connection.setRequestProperty(
                "Authorization", "Basic " + ScramHash.base64((user + ":" + password).getBytes(UTF_8)));
        connection.setDoOutput(true);
        try (var out = connection.getOutputStream()) {
            out.write(form.getBytes(UTF_8));
        }
        return read(connection);
    }

    private HttpURLConnection connect(String url) throws IOException {
        if (!(URI.create(url).toURL().openConnection() instanceof HttpURLConnection connection)) {
            throw new IOException("the address must begin with https:, http: or file:");
        }
        connection.setConnectTimeout(TIMEOUT_MS);
        connection.setReadTimeout(TIMEOUT_MS);
        connection.setRequestProperty("Accept", "application/json");
        if (connection instanceof HttpsURLConnection secured) {
            try {
                var context = SSLContext.getInstance("TLS");
                context.init(null, new TrustManager[] {stores.trust()}, null);
                secured.setSSLSocketFactory(context.getSocketFactory());
            } catch (GeneralSecurityException e) {
                throw new IOException("this JVM has no TLS", e);
            }
        }
        return connection;
    }

    private static String read(HttpURLConnection connection) throws IOException {
        try (var in = connection.getInputStream()) {
            return new String(in.readNBytes(MAX_BYTES), UTF_8);
        }
    }
}
