package io.highwater.testing.internal.server;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.exception.NotFoundException;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.dockerclient.DockerClientProviderStrategy;
import org.testcontainers.utility.DockerImageName;
import org.testcontainers.utility.ImageNameSubstitutor;

/// A Docker engine for tests. It checks the engine and the image before Testcontainers is used, which would retry for
/// minutes if either is missing.
public final class Engine {
    /// The image of Testcontainers' clean-up container, in the version that Testcontainers uses.
    static final String REAPER_IMAGE = "testcontainers/ryuk:0.14.0";

    private static final Engine THIS_MACHINES = new Engine();
    private static final int PULL_LIMIT_S = 60;
    private static final Pattern STATUS = Pattern.compile("Status \\d+: \\{\"message\":\"(.*)\"}");

    /// The result of checking whether a container can be started from an image.
    public sealed interface Offer {
        /// @param engine a human-readable description of the engine
        record Ready(String engine) implements Offer {}

        /// @param reason a clause that completes a sentence, for example after "because"
        record Unavailable(String reason) implements Offer {}
    }

    private Engine() {}

    /// Returns the engine that `DOCKER_HOST` names, or else the one at a default socket.
    public static Engine ofThisMachine() {
        return THIS_MACHINES;
    }

    /// Checks the engine and pulls the image if it is missing. Takes seconds, or up to a minute for a pull.
    public synchronized Offer offer(String image) {
        var sockets = EngineSockets.ofThisMachine();
        if (sockets.silence().isPresent()) {
            return new Offer.Unavailable(sockets.silence().get());
        }
        try {
            LoopbackEngine.considerFirst();
            return offer(
                    image,
                    DockerClientFactory.instance()
                            .getTransportConfig()
                            .getDockerHost()
                            .toString());
        } catch (IllegalStateException | DockerException e) {
            return new Offer.Unavailable("the Docker engine cannot be used: " + innermost(e));
        }
    }

    private static Offer offer(String image, String address) {
        var config = DockerClientFactory.instance().getTransportConfig();
        // Testcontainers' own client would start the reaper first, and pull that.
        var client = DockerClientProviderStrategy.getClientForConfig(config);
        var engine =
                "Docker engine %s at %s".formatted(client.versionCmd().exec().getVersion(), address);
        if (!Boolean.parseBoolean(System.getenv("TESTCONTAINERS_RYUK_DISABLED"))) {
            var problem = fetch(client, REAPER_IMAGE);
            if (!problem.isEmpty()) {
                return new Offer.Unavailable("%s %s".formatted(engine, problem));
            }
        }
        var problem = fetch(client, image);
        return problem.isEmpty() ? new Offer.Ready(engine) : new Offer.Unavailable("%s %s".formatted(engine, problem));
    }

    /// Pulls an image if it is missing. Returns an empty string on success, and otherwise the problem.
    private static String fetch(DockerClient client, String image) {
        var name = ImageNameSubstitutor.instance()
                .apply(DockerImageName.parse(image))
                .asCanonicalNameString();
        if (has(client, name)) {
            return "";
        }
        try {
            var pull = client.pullImageCmd(name).exec(new PullCallback());
            boolean ended = pull.awaitCompletion(PULL_LIMIT_S, TimeUnit.SECONDS);
            if (has(client, name)) {
                return "";
            }
            return ended
                    ? "has no image %s and cannot pull it: %s".formatted(name, pull.problem())
                    : "has no image %s and did not get it within %s s; try docker pull".formatted(name, PULL_LIMIT_S);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return "has no image %s, and pulling it was interrupted".formatted(name);
        }
    }

    private static boolean has(DockerClient client, String image) {
        try {
            client.inspectImageCmd(image).exec();
            return true;
        } catch (NotFoundException e) {
            return false;
        }
    }

    /// Returns the first line of the root cause's message, without the JSON wrapper of Docker's HTTP API.
    static String innermost(Throwable failure) {
        var cause = failure;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        var message = cause.getMessage() == null ? cause.toString() : cause.getMessage();
        var line = message.strip().lines().findFirst().orElse(cause.toString());
        var wrapped = STATUS.matcher(line);
        return wrapped.matches() ? wrapped.group(1).replace("\\\"", "\"") : line;
    }
}
