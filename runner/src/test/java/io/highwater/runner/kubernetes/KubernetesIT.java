package io.highwater.runner.kubernetes;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.highwater.catalog.ServiceCatalog;
import io.highwater.runner.PlatformException;
import io.highwater.runner.generator.DeploymentGenerator;
import io.highwater.runner.generator.ProjectGenerator;
import io.highwater.runner.secure.KubernetesApi;
import io.highwater.runner.secure.KubernetesSecrets;
import io.highwater.runner.secure.KubernetesSecrets.Server;
import io.highwater.runner.secure.Secrets;
import io.highwater.runner.topology.Versions;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Tests the manifests and the runner's Secret handling against a real API server. Each test has its own namespace.
@Tag("full")
class KubernetesIT {
    private static final Path MANIFESTS =
            Path.of("../infrastructure/kubernetes").toAbsolutePath();
    private static final String WORKLOADS = "deployments,statefulsets";
    private static final String ALL_KINDS =
            WORKLOADS + ",services,configmaps,poddisruptionbudgets,serviceaccounts,roles,rolebindings";

    private static ApiServer server;

    @TempDir
    private Path folder;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        server = new ApiServer(directory);
        server.start();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @ParameterizedTest
    @CsvSource({"base, twice, 13", "overlays/external, twice-external, 11"})
    void aSecondApplyChangesNothingAndEveryPodIsRestricted(String platform, String namespace, int workloadCount)
            throws Exception {
        assertStableAndRestricted(platform, namespace, workloadCount);
    }

    @Test
    void aProjectWithItsOwnDatabaseAndMonitoringPassesTheSameChecks() throws Exception {
        Path checkout = Path.of("..").toRealPath();
        Path project = folder.resolve("clinic");
        new ProjectGenerator(checkout, project).write("clinic", null);
        new DeploymentGenerator(checkout, project).write();
        Path overlay = project.resolve("infrastructure/kubernetes/overlays/bundled");
        Files.writeString(overlay.resolve("kustomization.yaml"), """
            resources: [../../base, ../../monitoring]
            components: [../../components/external-postgres]
            """);

        assertStableAndRestricted(overlay.toString(), "clinic", 8);

        assertThat(pods("clinic").values().stream().flatMap(pod -> pod.findValuesAsString("image").stream()))
                .contains("clinic/venue", "highwater/broker:" + Versions.HIGHWATER)
                .doesNotContain("highwater/runner");
        ServiceCatalog.use(project.resolve(ServiceCatalog.FILE));
        try {
            secure("clinic", Server.POSTGRES);
        } finally {
            ServiceCatalog.use(checkout.resolve(ServiceCatalog.FILE));
        }
        assertThat(missingSecrets("clinic"))
                .containsExactly("postgres-logins/meetings", "postgres-logins/relay", "postgres-logins/venue");
    }

    private void assertStableAndRestricted(String platform, String namespace, int workloadCount) throws Exception {
        apply(platform, namespace, "");
        var first = server.list(namespace, ALL_KINDS);

        apply(platform, namespace, "");

        assertThat(server.list(namespace, ALL_KINDS)).isEqualTo(first);
        var pods = pods(namespace);
        assertThat(admit(namespace, pods).lines()).hasSize(workloadCount);
        assertThat(pods.values())
                .allSatisfy(pod -> assertThat(pod.findValues("image"))
                        .hasSameSizeAs(pod.findValues("readOnlyRootFilesystem").stream()
                                .filter(JsonNode::booleanValue)
                                .toList())
                        .hasSameSizeAs(pod.findValues("limits"))
                        .hasSameSizeAs(pod.findValues("requests")));
    }

    @Test
    void theNamespaceRefusesAPodThatMayRunAsRoot() throws Exception {
        apply("base", "root", "");
        JsonNode pod = pods("root").get("order-service");

        ((ObjectNode) pod.path("securityContext")).remove("runAsNonRoot");

        assertThatThrownBy(() -> admit("root", Map.of("as-root", pod)))
                .hasMessageContaining("is forbidden: violates PodSecurity \"restricted:latest\"");
    }

    @Test
    void theRegistryServesOnlyThePlatformsOwnImages() throws Exception {
        Files.createSymbolicLink(folder.resolve("registry"), MANIFESTS.resolve("components/registry"));

        apply("base", "registry", """
            components: [registry]
            configMapGenerator:
              - {name: images, literals: ["registry=registry.example:5000/shop", tag=1.10]}
            """);

        var pods = pods("registry").values();
        assertThat(pods.stream().flatMap(pod -> pod.findValuesAsString("image").stream()))
                .filteredOn(image -> !image.matches("registry.example:5000/shop/[a-z-]+:1.10"))
                .containsExactlyInAnyOrder("postgres:18", "redis:8");
        assertThat(pods.stream().flatMap(pod -> pod.findValuesAsString("imagePullPolicy").stream()))
                .containsOnly("IfNotPresent");
    }

    @Test
    void theRunnerWritesEverySecretThatAPodNeeds() throws Exception {
        apply("base", "written", "");

        secure("written");

        assertThat(missingSecrets("written")).isEmpty();
        assertThat(settings("written", "order-service"))
                .containsKeys("spring.datasource.password", "highwater.kafka.sasl.jaas.config");
    }

    @Test
    void withExternalServersOnlyTheirLoginsAreLeftToTheUser() throws Exception {
        apply("overlays/external", "logins", "");

        secure("logins", Server.KAFKA, Server.POSTGRES);

        assertThat(missingSecrets("logins"))
                .containsExactly(
                        "kafka-login",
                        "postgres-logins/inventory",
                        "postgres-logins/notifications",
                        "postgres-logins/orders",
                        "postgres-logins/payments",
                        "postgres-logins/relay",
                        "postgres-logins/sagas");
        assertThat(settings("logins", "order-service")).doesNotContainKey("highwater.kafka.sasl.jaas.config");
    }

    @Test
    void aDeletedSecretComesBackAsItWas() throws Exception {
        apply("base", "deleted", "");
        secure("deleted");
        var settings = settings("deleted", "order-service");
        var certificate = secrets("deleted").get("broker").path("broker.pem");
        server.kubectl("--namespace", "deleted", "delete", "secret", "order-service", "broker");

        secure("deleted");

        assertThat(settings("deleted", "order-service")).isEqualTo(settings);
        assertThat(secrets("deleted").get("broker").path("broker.pem")).isEqualTo(certificate);
    }

    @Test
    void lostKeysAreNamedAndNotReplaced() throws Exception {
        apply("base", "lost", "");
        secure("lost");
        server.kubectl("--namespace", "lost", "delete", "secret", "keys");
        var before = secrets("lost");

        assertThatThrownBy(() -> secure("lost"))
                .isInstanceOf(PlatformException.class)
                .hasMessageContaining("the Secret 'keys'");
        assertThat(secrets("lost")).isEqualTo(before);
    }

    @Test
    void aLostAuthorityIsNamedAndNotReplaced() throws Exception {
        apply("base", "partial", "");
        secure("partial");
        server.kubectl(
                "--namespace=partial",
                "patch",
                "secret",
                "keys",
                "--patch",
                "data: {authority.p12: null, broker.pem: null}");
        var before = secrets("partial");

        assertThatThrownBy(() -> secure("partial")).hasMessageContaining("lacks authority.p12");
        assertThat(secrets("partial")).isEqualTo(before);
    }

    @Test
    void anAuthorityOfTheUsersOwnIsNotReplacedWhenItsCertificateIsLost() throws Exception {
        apply("base", "own", "");
        secure("own");
        server.kubectl(
                "--namespace=own",
                "patch",
                "secret",
                "keys",
                "--patch",
                "stringData: {authority.pem: another authority}\ndata: {broker.pem: null}");
        var before = secrets("own");

        assertThatThrownBy(() -> secure("own")).hasMessageContaining("lacks broker.pem");
        assertThat(secrets("own")).isEqualTo(before);
    }

    @Test
    void keysThatAreRestoredInAnotherNamespaceGetACertificateForIt() throws Exception {
        apply("base", "former", "");
        secure("former");
        apply("base", "later", "");
        create(
                "later",
                List.of(object("Secret", "keys", "data", secrets("former").get("keys"))));

        secure("later");

        assertThat(settings("later", "order-service")).isEqualTo(settings("former", "order-service"));
        assertThat(hostsOfTheBrokers("later")).contains("*.later.svc");
    }

    @Test
    void aSecretThatTheRunnerMayNotReadIsNamed() throws Exception {
        apply("base", "forbidden", "");
        server.kubectl("--namespace", "forbidden", "create", "serviceaccount", "stranger");
        var api = new KubernetesApi(server.address(), server.accountFolder("forbidden", "stranger"));

        assertThatThrownBy(() -> new KubernetesSecrets(new Secrets(folder), api).ensure(Set.of()))
                .isInstanceOf(PlatformException.class)
                .hasMessageContaining("403 for the Secret 'keys'");
    }

    private void apply(String platform, String namespace, String additions) throws Exception {
        Path link = folder.resolve("platform");
        Files.deleteIfExists(link);
        Files.createSymbolicLink(link, MANIFESTS.resolve(platform));
        Files.writeString(
                folder.resolve("kustomization.yaml"),
                "namespace: %s\nresources: [platform]\n%s".formatted(namespace, additions));
        server.kubectl("apply", "--kustomize", folder.toString());
    }

    /// Creates the pods directly: the Pod Security level is enforced on pods, but only warns for workloads.
    private String admit(String namespace, Map<String, JsonNode> pods) throws Exception {
        var objects = pods.entrySet().stream().map(pod -> object("Pod", pod.getKey(), "spec", pod.getValue()));
        return create(namespace, objects.toList());
    }

    private String create(String namespace, List<Map<String, Object>> objects) throws Exception {
        Path file = folder.resolve("objects.json");
        JsonMapper.shared().writeValue(file, Map.of("apiVersion", "v1", "kind", "List", "items", objects));
        return server.kubectl("--namespace", namespace, "create", "--filename", file.toString());
    }

    private static Map<String, Object> object(String kind, String name, String field, JsonNode content) {
        return Map.of("apiVersion", "v1", "kind", kind, "metadata", Map.of("name", name), field, content);
    }

    /// Creates the Secrets as a new runner pod does: with its service account and an empty folder.
    private void secure(String namespace, Server... external) throws Exception {
        var api = new KubernetesApi(server.address(), server.accountFolder(namespace, "runner"));
        new KubernetesSecrets(new Secrets(Files.createTempDirectory(folder, "secrets")), api).ensure(Set.of(external));
    }

    /// Returns each workload's pod spec, as its controller would create it.
    private static Map<String, JsonNode> pods(String namespace) throws Exception {
        var pods = new TreeMap<String, JsonNode>();
        for (JsonNode workload : server.list(namespace, WORKLOADS)) {
            var pod = (ObjectNode) workload.at("/spec/template/spec");
            for (JsonNode claim : workload.at("/spec/volumeClaimTemplates")) {
                pod.withArray("volumes")
                        .addObject()
                        .put("name", name(claim))
                        .putObject("persistentVolumeClaim")
                        .put("claimName", name(claim));
            }
            pods.put(name(workload), pod);
        }
        return pods;
    }

    /// Returns the missing Secrets and keys (`secret/key`) that pods refer to.
    private static Set<String> missingSecrets(String namespace) throws Exception {
        var missing = new TreeSet<String>();
        for (JsonNode pod : pods(namespace).values()) {
            pod.findValues("secretRef")
                    .forEach(all -> missing.add(all.path("name").asString()));
            pod.findValues("secretKeyRef").forEach(one -> missing.add(key(one.path("name"), one)));
            pod.findValues("secret")
                    .forEach(volume -> volume.required("items")
                            .forEach(item -> missing.add(key(volume.path("secretName"), item))));
        }
        secrets(namespace).forEach((secret, data) -> {
            missing.remove(secret);
            data.propertyNames().forEach(key -> missing.remove(secret + "/" + key));
        });
        return missing;
    }

    private static String key(JsonNode secret, JsonNode reference) {
        return secret.asString() + "/" + reference.path("key").asString();
    }

    private static Properties settings(String namespace, String service) throws Exception {
        byte[] file =
                secrets(namespace).get(service).path("application.properties").binaryValue();
        var settings = new Properties();
        settings.load(new ByteArrayInputStream(file));
        return settings;
    }

    private static List<String> hostsOfTheBrokers(String namespace) throws Exception {
        String pem =
                new String(secrets(namespace).get("broker").path("broker.pem").binaryValue(), US_ASCII);
        byte[] chain = pem.substring(pem.indexOf("-----BEGIN CERTIFICATE")).getBytes(US_ASCII);
        var certificate = (X509Certificate)
                CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(chain));
        return certificate.getSubjectAlternativeNames().stream()
                .map(typeAndName -> String.valueOf(typeAndName.get(1)))
                .toList();
    }

    private static Map<String, JsonNode> secrets(String namespace) throws IOException, InterruptedException {
        List<JsonNode> secrets = server.list(namespace, "secrets");
        return secrets.stream().collect(Collectors.toMap(KubernetesIT::name, secret -> secret.path("data")));
    }

    private static String name(JsonNode object) {
        return object.at("/metadata/name").asString();
    }
}
