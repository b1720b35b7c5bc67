package io.highwater.testcontainers;

import com.github.dockerjava.api.command.InspectContainerResponse;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.containers.ContainerLaunchException;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.images.builder.Transferable;
import org.testcontainers.utility.DockerImageName;

/// One node of the Highwater broker in a container.
///
/// ```java
/// try (var broker = new HighwaterContainer()) {
///     broker.start();
///     new KafkaProducer<>(Map.of("bootstrap.servers", broker.getBootstrapServers(), …));
/// }
/// ```
///
/// Clients on the host use [#getBootstrapServers()], and clients in containers of the same network use
/// [#getNetworkBootstrapServers()]. Each listener advertises an address that its clients can reach. The broker's data
/// is deleted with the container.
public class HighwaterContainer extends GenericContainer<HighwaterContainer> {
    /// The default image name, as built by the repository's compose file.
    public static final DockerImageName IMAGE = DockerImageName.parse("highwater/broker");

    private static final String COMMAND_FILE = "/tmp/highwater-command";
    private static final String READY_FILE = "/tmp/highwater-command-is-complete";
    private static final String WAIT_FOR_COMMAND =
            "until [ -e %s ]; do sleep 0.05; done; . %s".formatted(READY_FILE, COMMAND_FILE);

    private final BrokerImage image;
    private final Map<String, String> config = new LinkedHashMap<>(Map.of("log.dirs", "/data"));
    private List<String> entryPoint = List.of();

    /// Uses the image named by the system property `highwater.broker.image` or the environment variable
    /// `HIGHWATER_BROKER_IMAGE`, or [#IMAGE] if neither is set.
    public HighwaterContainer() {
        this(imageOfThisRun());
    }

    /// @param image the image name with an optional tag, such as `highwater/broker:1.0`
    public HighwaterContainer(String image) {
        this(DockerImageName.parse(image));
    }

    /// @throws IllegalStateException if the image is neither [#IMAGE] nor declared a compatible substitute
    @SuppressWarnings("this-escape")
    public HighwaterContainer(DockerImageName image) {
        super(image);
        image.assertCompatibleWith(IMAGE);
        this.image = BrokerImage.of(image);
        addExposedPorts(BrokerCommand.NETWORK_PORT, BrokerCommand.OWN_PORT, BrokerCommand.STATUS_PORT);
        withCreateContainerCmdModifier(create -> create.withEntrypoint("sh", "-c", WAIT_FOR_COMMAND, "highwater"));
        waitingFor(new BrokerHealth());
    }

    private static DockerImageName imageOfThisRun() {
        return Optional.ofNullable(
                        System.getProperty("highwater.broker.image", System.getenv("HIGHWATER_BROKER_IMAGE")))
                .filter(name -> !name.isBlank())
                .map(name -> DockerImageName.parse(name).asCompatibleSubstituteFor(IMAGE))
                .orElse(IMAGE);
    }

    /// Sets a broker configuration key, such as `num.partitions`. Call it before the start. An unknown key fails
    /// the start with the broker's error message.
    ///
    /// @throws IllegalArgumentException for the listener keys, which this class sets
    public HighwaterContainer withConfig(String key, String value) {
        if (BrokerCommand.owns(key)) {
            throw new IllegalArgumentException(key + " is set by HighwaterContainer itself: it knows the ports");
        }
        config.put(key, value);
        return self();
    }

    /// Returns the `host:port` for clients on the host.
    public String getBootstrapServers() {
        return getHost() + ":" + getMappedPort(BrokerCommand.OWN_PORT);
    }

    /// Returns `alias:9092` with the first configured alias, for clients in containers of the same network.
    ///
    /// @throws IllegalStateException if the container has no network in which others could resolve its name
    public String getNetworkBootstrapServers() {
        if (getNetwork() == null) {
            throw new IllegalStateException("other containers find this broker in a network only: add"
                    + " .withNetwork(network).withNetworkAliases(\"broker\")");
        }
        return networkAddress();
    }

    /// Returns the URL of the broker's Prometheus metrics, for clients on the host.
    public String getMetricsUrl() {
        return "http://%s:%s/metrics".formatted(getHost(), getMappedPort(BrokerCommand.STATUS_PORT));
    }

    /// @throws IllegalStateException    if there is no Docker engine, or the image is unavailable
    /// @throws ContainerLaunchException if the start fails; the message includes any output of the broker
    @Override
    public void start() {
        if (getContainerId() != null) {
            return;
        }
        requireEngine();
        entryPoint = image.entryPoint(getDockerClient());
        try {
            super.start();
        } catch (ContainerLaunchException e) {
            throw new ContainerLaunchException("%s did not start: %s".formatted(image.name(), innermost(e)), e);
        }
    }

    private static void requireEngine() {
        try {
            DockerClientFactory.instance().client();
        } catch (IllegalStateException e) {
            throw new IllegalStateException(
                    "a HighwaterContainer needs a Docker engine, and Testcontainers found none that it can use: "
                            + innermost(e),
                    e);
        }
    }

    @Override
    protected void containerIsStarting(InspectContainerResponse info) {
        var command = new BrokerCommand(entryPoint, getBootstrapServers(), networkAddress(), config);
        copyFileToContainer(Transferable.of(command.line()), COMMAND_FILE);
        copyFileToContainer(Transferable.of(""), READY_FILE);
    }

    private String networkAddress() {
        var aliases = getNetworkAliases();
        // The first alias is a random one that Testcontainers adds.
        return aliases.get(aliases.size() > 1 ? 1 : 0) + ":" + BrokerCommand.NETWORK_PORT;
    }

    private static String innermost(Throwable failure) {
        var cause = failure;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause.getMessage() == null
                ? cause.toString()
                : cause.getMessage().strip();
    }
}
