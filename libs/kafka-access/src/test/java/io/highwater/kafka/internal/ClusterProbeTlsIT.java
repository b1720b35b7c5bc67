package io.highwater.kafka.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.testing.kafka.ApacheKafka;
import io.highwater.testing.kafka.ApacheKafkaSettings;
import io.highwater.testing.kafka.Certificates;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Runs against one real broker that requires TLS, a client certificate, and a SASL/PLAIN login.
@Timeout(60)
@Tag("full")
class ClusterProbeTlsIT {
    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required";

    @TempDir
    static Path directory;

    private static Map<String, String> complete = Map.of();
    private static ApacheKafka kafka;

    @BeforeAll
    static void start() throws IOException, InterruptedException {
        var certificates = Certificates.create(directory.resolve("certificates"), "broker", "ann");
        Map<String, String> trust = Map.of(
                "ssl.truststore.location",
                certificates.trustStore().toString(),
                "ssl.truststore.password",
                Certificates.PASSWORD);
        var settings = new HashMap<>(trust);
        settings.putAll(Map.of(
                "ssl.keystore.location", certificates.keyStore("ann").toString(),
                "ssl.keystore.password", Certificates.PASSWORD,
                "username", "ann",
                "password", "secret",
                "sasl.mechanism", "PLAIN"));
        complete = Map.copyOf(settings);

        var cluster = ApacheKafkaSettings.in(directory.resolve("kafka"))
                .withClientProtocol("SASL_SSL")
                .withProperty("sasl.enabled.mechanisms", "PLAIN")
                .withProperty("listener.name.client.plain.sasl.jaas.config", PLAIN + " user_ann=\"secret\";")
                .withProperty("listener.name.client.ssl.client.auth", "required")
                .withProperty(
                        "ssl.keystore.location", certificates.keyStore("broker").toString())
                .withProperty("ssl.keystore.password", Certificates.PASSWORD);
        for (var property : trust.entrySet()) {
            cluster = cluster.withProperty(property.getKey(), property.getValue());
        }
        for (var property : AccessSettings.clientProperties(complete).entrySet()) {
            cluster = cluster.withClientProperty(property.getKey(), property.getValue());
        }
        kafka = ApacheKafka.start(cluster);
    }

    @AfterAll
    static void stop() {
        kafka.close();
    }

    @Test
    void whoBringsAllHasNothingToComplainOf() throws InterruptedException {
        assertThat(complaintWithout()).isEmpty();
    }

    /// Inline PEM suits a container, which has only the files of its image.
    @Test
    void certificatesAndKeyMayBeText() throws GeneralSecurityException, IOException, InterruptedException {
        var keys = store("ssl.keystore");
        var trusted = store("ssl.truststore");
        var text = new HashMap<>(complete);
        text.keySet().removeIf(name -> name.startsWith("ssl."));
        text.put(
                "ssl.truststore.certificates",
                pem("CERTIFICATE", trusted.getCertificate("broker").getEncoded()));
        text.put(
                "ssl.keystore.certificate.chain",
                pem("CERTIFICATE", keys.getCertificate("ann").getEncoded()));
        text.put(
                "ssl.keystore.key",
                pem(
                        "PRIVATE KEY",
                        keys.getKey("ann", Certificates.PASSWORD.toCharArray()).getEncoded()));

        assertThat(new ClusterProbe(kafka.bootstrapServers(), AccessSettings.clientProperties(text))
                        .complaint(Optional.of("loans")))
                .isEmpty();
    }

    @Test
    void aClusterThatIsNotTrustedIsSaidWithTheTrustStore() throws InterruptedException {
        assertThat(complaintWithout("ssl.truststore.location", "ssl.truststore.password"))
                .contains("TLS", "HIGHWATER_KAFKA_SSL_TRUSTSTORE_LOCATION");
    }

    @Test
    void aMissingCertificateIsSaidWithTheKeyStore() throws InterruptedException {
        assertThat(complaintWithout("ssl.keystore.location", "ssl.keystore.password"))
                .contains("TLS", "HIGHWATER_KAFKA_SSL_KEYSTORE_LOCATION");
    }

    @Test
    void aPortThatWantsTlsIsSaidToAClientWithout() throws InterruptedException {
        assertThat(new ClusterProbe(kafka.bootstrapServers(), Map.of()).complaint(Optional.of("loans")))
                .hasValueSatisfying(text -> assertThat(text).contains("HIGHWATER_KAFKA_SECURITY_PROTOCOL"));
    }

    @Test
    void aStoreThatCannotBeReadIsNamed() throws InterruptedException {
        var wrong = new HashMap<>(complete);
        wrong.put("ssl.truststore.location", "/no/such/store.p12");

        assertThat(new ClusterProbe(kafka.bootstrapServers(), AccessSettings.clientProperties(wrong))
                        .complaint(Optional.of("loans")))
                .hasValueSatisfying(text -> assertThat(text).contains("/no/such/store.p12"));
    }

    private static KeyStore store(String name) throws GeneralSecurityException, IOException {
        return KeyStore.getInstance(
                new File(complete.getOrDefault(name + ".location", "")), Certificates.PASSWORD.toCharArray());
    }

    private static String pem(String what, byte[] encoded) {
        return "-----BEGIN %s-----\n%s\n-----END %s-----"
                .formatted(what, Base64.getMimeEncoder().encodeToString(encoded), what);
    }

    /// Returns an empty string if the probe finds no problem.
    private static String complaintWithout(String... settings) throws InterruptedException {
        var client = new HashMap<>(complete);
        for (String setting : settings) {
            client.remove(setting);
        }
        return new ClusterProbe(kafka.bootstrapServers(), AccessSettings.clientProperties(client))
                .complaint(Optional.of("loans"))
                .orElse("");
    }
}
