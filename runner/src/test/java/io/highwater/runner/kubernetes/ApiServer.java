package io.highwater.runner.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import io.highwater.testing.ports.ReservedPorts;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Kubernetes' API server and its etcd, on loopback. There are no controllers and no nodes, so no pod runs.
final class ApiServer implements AutoCloseable {
    private final Path directory;
    private final List<Process> processes = new ArrayList<>();
    private final int port = ReservedPorts.take();

    ApiServer(Path directory) {
        this.directory = directory;
    }

    /// Starts the servers. Skips the test if a program is missing, except in CI.
    void start() throws IOException, GeneralSecurityException {
        Assumptions.assumeTrue(
                System.getenv("CI") != null
                        || Stream.of("etcd", "kube-apiserver", "kubectl").allMatch(ApiServer::isInstalled),
                "needs etcd, kube-apiserver and kubectl, such as conda-forge's etcd, kubernetes-server and"
                        + " kubernetes-client");
        writeCredentials();
        String etcd = "http://127.0.0.1:" + ReservedPorts.take();
        launch(
                "etcd",
                "--listen-client-urls=" + etcd,
                "--advertise-client-urls=" + etcd,
                "--listen-peer-urls=http://127.0.0.1:0");
        launch(
                "kube-apiserver",
                "--etcd-servers=" + etcd,
                "--bind-address=127.0.0.1",
                "--advertise-address=127.0.0.1",
                "--endpoint-reconciler-type=none",
                "--secure-port=" + port,
                // The default range fits the Services of only 18 platforms.
                "--service-cluster-ip-range=198.18.0.0/16",
                "--cert-dir=.",
                "--token-auth-file=tokens.csv",
                "--authorization-mode=RBAC",
                "--service-account-issuer=" + address(),
                "--service-account-key-file=accounts.key",
                "--service-account-signing-key-file=accounts.key",
                // This plugin would wait for a controller to create the service account `default`.
                "--disable-admission-plugins=ServiceAccount");
        await().atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofMillis(500))
                .failFast(this::requireRunning)
                .ignoreExceptionsInstanceOf(Refusal.class)
                .until(() -> kubectl("get", "--raw", "/readyz").equals("ok"));
    }

    URI address() {
        return URI.create("https://127.0.0.1:" + port);
    }

    /// Returns a folder with the files that Kubernetes would mount into a pod of this service account.
    Path accountFolder(String namespace, String account) throws IOException, InterruptedException {
        Path folder = Files.createTempDirectory(directory, account);
        Files.writeString(folder.resolve("namespace"), namespace);
        Files.writeString(folder.resolve("token"), kubectl("--namespace", namespace, "create", "token", account));
        Files.copy(directory.resolve("apiserver.crt"), folder.resolve("ca.crt"));
        return folder;
    }

    List<JsonNode> list(String namespace, String kinds) throws IOException, InterruptedException {
        return JsonMapper.shared()
                .readTree(kubectl("--namespace", namespace, "get", kinds, "--output", "json"))
                .path("items")
                .valueStream()
                .toList();
    }

    /// Runs kubectl as an administrator, and returns its output.
    ///
    /// @throws Refusal if it fails or warns
    String kubectl(String... arguments) throws IOException, InterruptedException {
        var builder = new ProcessBuilder(
                "kubectl",
                "--kubeconfig=kubeconfig",
                "--cache-dir=cache",
                "--request-timeout=1m",
                "--warnings-as-errors");
        builder.command().addAll(List.of(arguments));
        Path errors = directory.resolve("kubectl.log");
        Process process = builder.directory(directory.toFile())
                .redirectError(errors.toFile())
                .start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        if (process.waitFor() != 0) {
            throw new Refusal(Files.readString(errors));
        }
        return output.strip();
    }

    @Override
    public void close() {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
    }

    private void writeCredentials() throws IOException, GeneralSecurityException {
        byte[] key = KeyPairGenerator.getInstance("RSA")
                .generateKeyPair()
                .getPrivate()
                .getEncoded();
        Files.writeString(
                directory.resolve("accounts.key"),
                "-----BEGIN PRIVATE KEY-----\n%s\n-----END PRIVATE KEY-----\n"
                        .formatted(Base64.getMimeEncoder().encodeToString(key)));
        var token = UUID.randomUUID();
        Files.writeString(directory.resolve("tokens.csv"), token + ",admin,1,system:masters\n");
        Files.writeString(directory.resolve("kubeconfig"), """
            current-context: test
            contexts: [{name: test, context: {cluster: test, user: admin}}]
            clusters: [{name: test, cluster: {server: "%s", certificate-authority: apiserver.crt}}]
            users: [{name: admin, user: {token: "%s"}}]
            """.formatted(address(), token));
    }

    private void launch(String... command) throws IOException {
        processes.add(new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log().toFile()))
                .start());
    }

    private void requireRunning() throws IOException {
        if (!processes.stream().allMatch(Process::isAlive)) {
            throw new AssertionError(Files.readString(log()));
        }
    }

    private Path log() {
        return directory.resolve("servers.log");
    }

    private static boolean isInstalled(String program) {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .anyMatch(folder -> Files.isExecutable(Path.of(folder, program)));
    }

    static final class Refusal extends IOException {
        private static final long serialVersionUID = 1;

        Refusal(String reason) {
            super(reason);
        }
    }
}
