package io.highwater.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.catalog.ServiceCatalog;
import io.highwater.catalog.ServiceDefinition;
import io.highwater.testing.kafka.ApacheKafka;
import io.highwater.testing.kafka.ApacheKafkaSettings;
import io.highwater.testing.kafka.Certificates;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/// Checks that every process of the platform works with TLS, SASL and ACLs, using the settings in
/// `docs/running-on-kafka.md`.
@EnabledIfSystemProperty(named = "system.cluster", matches = "apache-kafka", disabledReason = "needs -Pon-apache-kafka")
@Tag("full")
class SecuredApacheKafkaIT {
    /// Port offset relative to the shared platform, which keeps running.
    private static final int PORT_OFFSET = 2_000;

    private static final String AUTHORIZER = "org.apache.kafka.metadata.authorizer.StandardAuthorizer";
    private static final String SCRAM = "org.apache.kafka.common.security.scram.ScramLoginModule required";

    private static final List<ServiceDefinition> SERVICES = ServiceCatalog.current().services().stream()
            .filter(ServiceDefinition::hasDatabase)
            .toList();
    private static final List<String> GROUPS =
            SERVICES.stream().map(ServiceDefinition::name).toList();
    private static final List<String> CONSUMED = SERVICES.stream()
            .flatMap(service -> service.reads().stream())
            .distinct()
            .toList();
    private static final List<String> ONLY_PUBLISHED = SERVICES.stream()
            .flatMap(service -> service.writes().stream())
            .filter(topic -> !CONSUMED.contains(topic))
            .distinct()
            .toList();
    private static final List<String> QUARANTINE = List.of("outbox_quarantine", "outbox_quarantine_decisions");

    private final Path directory = Platform.emptyFolder("platform-behind-a-login");
    private Certificates certificates = new Certificates(directory);

    @BeforeEach
    void certificates() throws IOException, InterruptedException {
        certificates = Certificates.create(directory.resolve("certificates"), "broker", "platform");
    }

    @Test
    void aUserWithAPasswordAndOnlyTheAclsThatAreDocumented() throws Exception {
        Map<String, String> owner = Map.of(
                "security.protocol",
                "SASL_SSL",
                "sasl.mechanism",
                "SCRAM-SHA-512",
                "sasl.jaas.config",
                SCRAM + " username=\"owner\" password=\"secret of the owner\";",
                "ssl.truststore.location",
                certificates.trustStore().toString(),
                "ssl.truststore.password",
                Certificates.PASSWORD);
        var settings = encrypted("SASL_SSL", owner)
                .withProperty("sasl.enabled.mechanisms", "SCRAM-SHA-512")
                .withProperty("listener.name.client.scram-sha-512.sasl.jaas.config", SCRAM + ";")
                .withProperty("super.users", "User:ANONYMOUS;User:owner")
                .withFormatArguments("--add-scram", "SCRAM-SHA-512=[name=owner,password=secret of the owner]")
                .withFormatArguments("--add-scram", "SCRAM-SHA-512=[name=platform,password=pass\"word]");
        try (var kafka = ApacheKafka.start(settings)) {
            grantWhatIsDocumented(kafka, owner, "User:platform");

            theDemoGoesAsAnnounced(
                    kafka,
                    Map.of(
                            "HIGHWATER_KAFKA_USERNAME",
                            "platform",
                            "HIGHWATER_KAFKA_PASSWORD",
                            "pass\"word",
                            "HIGHWATER_KAFKA_SSL_TRUSTSTORE_LOCATION",
                            certificates.trustStore().toString(),
                            "HIGHWATER_KAFKA_SSL_TRUSTSTORE_PASSWORD",
                            Certificates.PASSWORD));
        }
    }

    @Test
    void aCertificateInPlaceOfAUser() throws Exception {
        Map<String, String> platform = Map.of(
                "security.protocol",
                "SSL",
                "ssl.truststore.location",
                certificates.trustStore().toString(),
                "ssl.truststore.password",
                Certificates.PASSWORD,
                "ssl.keystore.location",
                certificates.keyStore("platform").toString(),
                "ssl.keystore.password",
                Certificates.PASSWORD);
        var settings = encrypted("SSL", platform)
                .withProperty("ssl.client.auth", "required")
                .withProperty("super.users", "User:ANONYMOUS;User:CN=platform");
        try (var kafka = ApacheKafka.start(settings)) {
            theDemoGoesAsAnnounced(kafka, inEnvironment(platform));
        }
    }

    private void theDemoGoesAsAnnounced(ApacheKafka kafka, Map<String, String> login) {
        var cluster = new ApacheKafkaCluster(kafka, login);
        try (var platform = Platform.startOn(cluster, directory.resolve("platform"), PORT_OFFSET)) {
            Platform.Result demo = platform.runner(Duration.ofMinutes(3), "demo");

            assertThat(demo.exitCode()).as(demo.output()).isZero();
        }
    }

    private ApacheKafkaSettings encrypted(String protocol, Map<String, String> client) {
        var settings = ApacheKafkaSettings.in(directory.resolve("apache-kafka"))
                .withClientProtocol(protocol)
                .withProperty("auto.create.topics.enable", "false")
                .withProperty("authorizer.class.name", AUTHORIZER)
                .withProperty(
                        "ssl.keystore.location", certificates.keyStore("broker").toString())
                .withProperty("ssl.keystore.password", Certificates.PASSWORD)
                .withProperty(
                        "ssl.truststore.location", certificates.trustStore().toString())
                .withProperty("ssl.truststore.password", Certificates.PASSWORD);
        for (var property : client.entrySet()) {
            settings = settings.withClientProperty(property.getKey(), property.getValue());
        }
        return settings;
    }

    private static void grantWhatIsDocumented(ApacheKafka kafka, Map<String, String> owner, String user)
            throws ExecutionException, InterruptedException {
        Map<String, Object> client = new HashMap<>(owner);
        client.put("bootstrap.servers", kafka.bootstrapServers());
        try (var admin = Admin.create(client)) {
            admin.createAcls(documentedAcls(user)).all().get();
        }
    }

    /// Returns the ACLs of the documented permission table, for one user that all processes share.
    private static List<AclBinding> documentedAcls(String user) {
        var acls = new ArrayList<AclBinding>();
        BiConsumer<String, List<AclOperation>> onTopic = (topic, operations) ->
                operations.forEach(operation -> acls.add(granted(user, operation, ResourceType.TOPIC, topic)));
        acls.add(granted(user, AclOperation.CREATE, ResourceType.CLUSTER, "kafka-cluster"));
        GROUPS.forEach(group -> acls.add(granted(user, AclOperation.READ, ResourceType.GROUP, group)));
        CONSUMED.forEach(topic -> onTopic.accept(
                topic + "-dlt",
                List.of(AclOperation.READ, AclOperation.WRITE, AclOperation.DELETE, AclOperation.DESCRIBE_CONFIGS)));
        onTopic.accept("dead_letter_redrives", List.of(AclOperation.READ));
        onTopic.accept("dead_letter_results", List.of(AclOperation.READ, AclOperation.WRITE));
        Stream.of(CONSUMED, ONLY_PUBLISHED, QUARANTINE)
                .flatMap(List::stream)
                .forEach(topic -> onTopic.accept(
                        topic, List.of(AclOperation.READ, AclOperation.WRITE, AclOperation.DESCRIBE_CONFIGS)));
        QUARANTINE.forEach(topic -> onTopic.accept(topic, List.of(AclOperation.ALTER_CONFIGS)));
        return acls;
    }

    static AclBinding granted(String user, AclOperation operation, ResourceType type, String name) {
        return new AclBinding(
                new ResourcePattern(type, name, PatternType.LITERAL),
                new AccessControlEntry(user, "*", operation, AclPermissionType.ALLOW));
    }

    /// Converts client properties to the platform's environment variables.
    private static Map<String, String> inEnvironment(Map<String, String> client) {
        var environment = new HashMap<String, String>();
        client.forEach((name, value) -> environment.put(
                "HIGHWATER_KAFKA_" + name.toUpperCase(java.util.Locale.ROOT).replace('.', '_'), value));
        return environment;
    }
}
