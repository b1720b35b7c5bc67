package io.highwater.runner.secure;

import io.highwater.runner.PlatformException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Reads and writes the Secrets of a pod's namespace, as the pod's service account.
///
/// Every failure is a [PlatformException] that names the Secret.
public final class KubernetesApi {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int NOT_FOUND = 404;

    private final JsonMapper json = JsonMapper.builder().build();
    private final Secrets account;
    private final URI server;
    private final HttpClient client;

    /// @param account the folder with the files `token`, `ca.crt` and `namespace`
    public KubernetesApi(URI server, Path account) {
        this.account = new Secrets(account);
        this.server = server;
        this.client = HttpClient.newBuilder()
                .sslContext(trusting(this.account.bytes("ca.crt")))
                .build();
    }

    String namespace() {
        return account.read("namespace").strip();
    }

    /// Returns the Secret's values by key, or an empty map if it does not exist.
    Map<String, byte[]> read(String secret) throws InterruptedException {
        HttpResponse<String> response = send(secret, request(secret));
        var values = new HashMap<String, byte[]>();
        if (response.statusCode() != NOT_FOUND) {
            body(secret, response).path("data").forEachEntry((key, value) -> values.put(key, value.binaryValue()));
        }
        return values;
    }

    /// Creates or updates a Secret by server-side apply, which RBAC can restrict to given names, unlike a `POST`.
    void write(String secret, Map<String, byte[]> values) throws InterruptedException {
        String object = json.writeValueAsString(
                Map.of("apiVersion", "v1", "kind", "Secret", "metadata", Map.of("name", secret), "data", values));
        var request = request(secret + "?fieldManager=highwater&force=true")
                .header("Content-Type", "application/apply-patch+yaml")
                .method("PATCH", BodyPublishers.ofString(object));
        body(secret, send(secret, request));
    }

    private HttpRequest.Builder request(String resource) {
        return HttpRequest.newBuilder(
                        server.resolve("/api/v1/namespaces/%s/secrets/%s".formatted(namespace(), resource)))
                .header("Authorization", "Bearer " + account.read("token").strip())
                .timeout(TIMEOUT);
    }

    private HttpResponse<String> send(String secret, HttpRequest.Builder request) throws InterruptedException {
        try {
            return client.send(request.build(), BodyHandlers.ofString());
        } catch (IOException e) {
            throw new PlatformException("cannot ask %s for the Secret '%s': %s".formatted(server, secret, e), e);
        }
    }

    private JsonNode body(String secret, HttpResponse<String> response) {
        if (response.statusCode() / 100 != 2) {
            throw new PlatformException("Kubernetes answers %s for the Secret '%s': %s"
                    .formatted(response.statusCode(), secret, response.body().strip()));
        }
        return json.readTree(response.body());
    }

    private static SSLContext trusting(byte[] authorities) {
        try {
            var store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            for (Certificate authority : CertificateFactory.getInstance("X.509")
                    .generateCertificates(new ByteArrayInputStream(authorities))) {
                store.setCertificateEntry("authority-" + store.size(), authority);
            }
            var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(store);
            var context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException | IOException e) {
            throw new PlatformException("cannot read ca.crt of the service account: " + e.getMessage(), e);
        }
    }
}
