package io.highwater.broker.server.store;

import static org.awaitility.Awaitility.await;

import io.highwater.testing.ports.ReservedPorts;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/// A MinIO process on loopback, with one bucket. The `minio` executable must be on the `PATH`.
public final class Minio implements AutoCloseable {
    public static final String BUCKET = "history";
    public static final String KEY = "test-key-id";
    public static final String SECRET = "test/secret+key";

    private final Path directory;
    private final int port;
    private Process process;

    public Minio(Path directory) throws IOException {
        boolean isInstalled = Stream.of(System.getenv("PATH").split(":"))
                .anyMatch(folder -> Files.isExecutable(Path.of(folder, "minio")));
        Assumptions.assumeTrue(
                isInstalled || System.getenv("CI") != null, "needs minio, such as conda-forge's minio-server");
        this.directory = directory;
        this.port = ReservedPorts.take();
        // MinIO treats each folder as a bucket.
        Files.createDirectories(directory.resolve("data").resolve(BUCKET));
        start();
    }

    public void start() throws IOException {
        var builder = new ProcessBuilder(
                "minio", "server", "--address", "127.0.0.1:" + port, "--certs-dir", "certs", "--quiet", "data");
        builder.environment()
                .putAll(Map.of(
                        "MINIO_ROOT_USER",
                        KEY,
                        "MINIO_ROOT_PASSWORD",
                        SECRET,
                        "MINIO_UPDATE",
                        "off",
                        "MINIO_CALLHOME_ENABLE",
                        "off",
                        "MINIO_BROWSER",
                        "off"));
        process = builder.directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("minio.out").toFile())
                .start();
        try (var store = store("")) {
            await().atMost(Duration.ofMinutes(1))
                    .ignoreException(StoreException.class)
                    .until(() -> store.get("none").isEmpty());
        }
    }

    public URI endpoint() {
        return URI.create("http://127.0.0.1:" + port);
    }

    public ObjectStore store(String prefix) {
        return new S3Store(
                new S3Bucket(Optional.of(endpoint()), "us-east-1", BUCKET, prefix, true),
                S3Credentials.fixed(KEY, SECRET, ""));
    }

    /// Kills the process, which [#start] can restart.
    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
