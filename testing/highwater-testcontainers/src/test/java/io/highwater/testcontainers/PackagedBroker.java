package io.highwater.testcontainers;

import java.nio.file.Files;
import java.nio.file.Path;
import org.testcontainers.images.builder.ImageFromDockerfile;

/// The image for these tests. It is built in a second from this build's jar, so that no test uses a stale broker,
/// unless `HIGHWATER_BROKER_IMAGE` names another image.
public final class PackagedBroker {
    static final String BASE_IMAGE = "eclipse-temurin:25-jre";

    private static final int EXECUTABLE = 0755;
    private static final int READABLE = 0644;
    private static final String NAME = image();

    private PackagedBroker() {}

    public static String imageName() {
        return NAME;
    }

    private static String image() {
        var given = System.getenv("HIGHWATER_BROKER_IMAGE");
        return given == null || given.isBlank() ? build() : given;
    }

    private static String build() {
        var repository = Path.of(System.getProperty("repository"));
        var jar = repository.resolve("broker-node/server/target/broker-server.jar");
        if (!Files.exists(jar)) {
            throw new IllegalStateException(
                    jar.normalize() + " is missing: mvn -Pquick -DskipTests -pl broker-node/server -am package");
        }
        var docker = repository.resolve("infrastructure/docker");
        return new ImageFromDockerfile("highwater/broker:packaged", false)
                .withFileFromPath(
                        "Dockerfile", repository.resolve("testing/highwater-testcontainers/src/test/docker/Dockerfile"))
                .withFileFromPath("broker-server.jar", jar, READABLE)
                .withFileFromPath("java.options", repository.resolve("infrastructure/java/broker.options"), READABLE)
                .withFileFromPath("bin/start", docker.resolve("start"), EXECUTABLE)
                .withFileFromPath("bin/is-healthy", docker.resolve("is-healthy"), EXECUTABLE)
                .get();
    }
}
