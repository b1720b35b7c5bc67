package io.highwater.broker.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.highwater.broker.server.config.BrokerConfig;
import io.highwater.broker.server.config.InvalidConfigurationException;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import javax.security.auth.login.Configuration;
import kafka.tools.StorageTool;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests real-world keys, JAAS files and formatted directories: each works, or the start fails with the cause.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("full")
class SecurityFilesIT {
    private static final String PASSWORD = "secret";
    private static final String JAAS_PROPERTY = "java.security.auth.login.config";
    private static final Map<String, String> KINDS = Map.of(
            "node", "-keyalg EC -groupname secp256r1 -ext san=ip:127.0.0.1",
            "Ed25519", "-keyalg Ed25519",
            "RSA-PSS", "-keyalg RSASSA-PSS -keysize 2048",
            "P-521", "-keyalg EC -groupname secp521r1");

    private Path stores;

    @BeforeAll
    void makeKeys(@TempDir Path directory) throws Exception {
        stores = directory;
        var running = new ArrayList<Process>();
        for (var kind : KINDS.entrySet()) {
            var command = new ArrayList<>(List.of(
                    Path.of(System.getProperty("java.home"), "bin", "keytool").toString()));
            command.addAll(
                    List.of("-genkeypair", "-alias", "key", "-dname", "CN=" + kind.getKey(), "-storepass", PASSWORD));
            command.addAll(List.of("-keystore", store(kind.getKey()), "-J-XX:TieredStopAtLevel=1"));
            command.addAll(List.of(kind.getValue().split(" ")));
            running.add(new ProcessBuilder(command).start());
        }
        for (Process keytool : running) {
            assertThat(keytool.waitFor()).isZero();
        }
    }

    @Test
    void clientsWithAllKindsOfKeysGetInAndEachCertificateHasItsExpiry(@TempDir Path directory) throws Exception {
        var clients = List.of("Ed25519", "RSA-PSS", "P-521");
        var trusted = new StringBuilder();
        for (String kind : clients) {
            trusted.append(certificate(kind));
        }
        try (var broker = new RunningBroker(
                directory,
                Map.of(
                        "listeners", "SSL://127.0.0.1:0",
                        "ssl.client.auth", "required",
                        // Escaped line breaks, as is common in environment variables.
                        "ssl.keystore.key", key("node").replace("\n", "\\n"),
                        "ssl.keystore.certificate.chain", certificate("node"),
                        "ssl.truststore.certificates", trusted.toString()))) {
            for (String kind : clients) {
                try (var admin = Admin.create(Map.of(
                        "bootstrap.servers",
                        broker.broker().bootstrapServers(),
                        "security.protocol",
                        "SSL",
                        "ssl.keystore.location",
                        store(kind),
                        "ssl.keystore.password",
                        PASSWORD,
                        "ssl.truststore.type",
                        "PEM",
                        "ssl.truststore.certificates",
                        certificate("node")))) {
                    assertThat(admin.describeCluster().nodes().get()).as(kind).hasSize(1);
                }
            }

            var page = URI.create("http://127.0.0.1:%s/metrics"
                            .formatted(broker.broker().httpPort().orElseThrow()))
                    .toURL();
            long expiry = ((X509Certificate) open("node").getCertificate("key"))
                    .getNotAfter()
                    .toInstant()
                    .getEpochSecond();
            try (var metrics = page.openStream()) {
                assertThat(new String(metrics.readAllBytes(), UTF_8)
                                .lines()
                                .filter(line -> line.startsWith("highwater_certificate_expiry")))
                        .hasSize(4)
                        .anyMatch(line -> line.contains("CN=node") && line.endsWith(" " + expiry));
            }
        }
    }

    @Test
    void aMistakeWithAKeyStoreIsNamed(@TempDir Path directory) throws Exception {
        Path file = directory.resolve("node.pem");
        Files.writeString(file, key("node") + certificate("RSA-PSS") + certificate("node"));
        assertRefused(directory, withStore(file.toString(), "PEM"), "the order is the node's own certificate");
        assertRefused(directory, withStore(file.toString(), "JKS"), "ssl.keystore.type=JKS (JKS, PKCS12 or PEM)");
        assertRefused(directory, withStore(store("node"), "PEM"), "check ssl.keystore.type");
        Files.writeString(file, pem("ENCRYPTED PRIVATE KEY", new byte[40]) + certificate("node"));
        assertRefused(directory, withStore(file.toString(), "PEM"), "openssl pkcs8 -topk8 -v2 aes256");
    }

    @Test
    void aJaasFileThatIsMissingOrBrokenSaysWhichAndWhere(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("jaas.conf");
        var settings = Map.of("listeners", "SASL_PLAINTEXT://127.0.0.1:0", "sasl.enabled.mechanisms", "PLAIN");
        System.setProperty(JAAS_PROPERTY, file.toString());
        Configuration.setConfiguration(null);
        try {
            assertRefused(directory, settings, "is missing");
            Files.writeString(
                    file, "KafkaServer {\n PlainLoginModule required\n user_a=\"%s\"\n};\n".formatted(PASSWORD));
            assertRefused(directory, settings, "at line 4");
        } finally {
            System.clearProperty(JAAS_PROPERTY);
            Configuration.setConfiguration(null);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"User:a,User:b", "User:a;b"})
    void superUsersThatAreNoneAreWarnedOf(String users) {
        assertThat(BrokerConfig.of(Map.of("super.users", users)).warnings())
                .singleElement()
                .asString()
                .startsWith("super.users");
    }

    @Test
    void theSubjectOfACertificateAndAKeyOfBitnamisChartAreNoMistakes() {
        assertThat(BrokerConfig.of(Map.of("super.users", "User:CN=a,O=b; User:c", "logs.dir", "/logs"))
                        .warnings())
                .containsExactly("logs.dir has no effect: this broker has no such setting");
    }

    @Test
    void aUserOfAFolderThatApacheKafkaHasFormattedLogsIn(@TempDir Path directory) throws Exception {
        Path data = directory.resolve("data");
        Path settings = Files.writeString(directory.resolve("server.properties"), """
            node.id=1
            process.roles=broker,controller
            listeners=PLAINTEXT://127.0.0.1:9092,CONTROLLER://127.0.0.1:9093
            controller.listener.names=CONTROLLER
            controller.quorum.voters=1@127.0.0.1:9093
            log.dirs=%s
            """.formatted(data));
        String[] format = {
            "format",
            "-t",
            "9L6g3nShT-eMCtK--X86sw",
            "-c",
            settings.toString(),
            "--add-scram",
            "SCRAM-SHA-512=[name=admin,password=secret]"
        };
        assertThat(StorageTool.execute(format, System.out)).isZero();

        try (var broker = new RunningBroker(
                        data,
                        Map.of(
                                "listeners",
                                "SASL_PLAINTEXT://127.0.0.1:0",
                                "sasl.enabled.mechanisms",
                                "SCRAM-SHA-512"));
                var admin = Admin.create(Map.of(
                        "bootstrap.servers",
                        broker.broker().bootstrapServers(),
                        "security.protocol",
                        "SASL_PLAINTEXT",
                        "sasl.mechanism",
                        "SCRAM-SHA-512",
                        "sasl.jaas.config",
                        "org.apache.kafka.common.security.scram.ScramLoginModule required"
                                + " username=admin password=secret;"))) {
            assertThat(admin.describeUserScramCredentials().users().get()).containsExactly("admin");
        }
    }

    private static Map<String, String> withStore(String location, String type) {
        return Map.of("listeners", "SSL://127.0.0.1:0", "ssl.keystore.location", location, "ssl.keystore.type", type);
    }

    private static void assertRefused(Path directory, Map<String, String> settings, String cause) {
        assertThatThrownBy(() -> new RunningBroker(directory.resolve("data"), settings).close())
                .isInstanceOf(InvalidConfigurationException.class)
                .hasMessageContaining(cause)
                .hasMessageNotContaining(PASSWORD);
    }

    private String store(String kind) {
        return stores.resolve(kind + ".p12").toString();
    }

    private KeyStore open(String kind) throws Exception {
        return KeyStore.getInstance(Path.of(store(kind)).toFile(), PASSWORD.toCharArray());
    }

    private String key(String kind) throws Exception {
        return pem(
                "PRIVATE KEY", open(kind).getKey("key", PASSWORD.toCharArray()).getEncoded());
    }

    private String certificate(String kind) throws Exception {
        return pem("CERTIFICATE", open(kind).getCertificate("key").getEncoded());
    }

    private static String pem(String label, byte[] content) {
        return "-----BEGIN %s-----\n%s\n-----END %1$s-----\n"
                .formatted(label, Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content));
    }
}
