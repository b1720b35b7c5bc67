package io.highwater.testing.internal.server;

import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.testcontainers.dockerclient.DockerClientProviderStrategy;
import org.testcontainers.dockerclient.TransportConfig;
import org.testcontainers.utility.TestcontainersConfiguration;

/// Client strategy for a local engine on a machine that looks like a container. If `/.dockerenv` exists, Testcontainers
/// expects published ports at the bridge's gateway. If that address belongs to this machine, the engine is local. Its
/// ports are then always on loopback, but at the gateway only if they are published on all interfaces.
public final class LoopbackEngine extends DockerClientProviderStrategy {
    private static final Path SOCKET = Path.of("/var/run/docker.sock");
    private static final String LAST_STRATEGY = "docker.client.strategy";

    /// Clears Testcontainers' last used strategy for this JVM, because it would take precedence over this one.
    static void considerFirst() {
        if (looksLikeAContainer()) {
            TestcontainersConfiguration.getInstance().getUserProperties().remove(LAST_STRATEGY);
        }
    }

    private static boolean looksLikeAContainer() {
        return Files.exists(Path.of("/.dockerenv"))
                && Files.exists(SOCKET)
                && System.getenv("DOCKER_HOST") == null
                && System.getenv("TESTCONTAINERS_HOST_OVERRIDE") == null;
    }

    @Override
    protected boolean isApplicable() {
        return looksLikeAContainer();
    }

    @Override
    protected int getPriority() {
        // Ranks above the Unix socket strategy, which has 80, and below the user's configuration.
        return 90;
    }

    @Override
    public TransportConfig getTransportConfig() {
        return TransportConfig.builder()
                .dockerHost(URI.create("unix://" + SOCKET))
                .build();
    }

    @Override
    public synchronized String getDockerHostIpAddress() {
        var assumed = super.getDockerHostIpAddress();
        return isOurs(assumed) ? "127.0.0.1" : assumed;
    }

    @Override
    public String getDescription() {
        return "the engine of this machine, with its ports on loopback";
    }

    @Override
    protected boolean isPersistable() {
        return false;
    }

    private static boolean isOurs(String address) {
        try {
            return NetworkInterface.getByInetAddress(InetAddress.getByName(address)) != null;
        } catch (UnknownHostException | SocketException e) {
            return false;
        }
    }
}
