package io.highwater.broker.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchIOException;

import io.highwater.broker.server.cli.CommandLine;
import io.highwater.broker.server.config.BrokerConfig;
import io.highwater.broker.settings.Settings;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Folders, files and ports that cannot be used: what is wrong, with which one, and what to do.
@Timeout(60)
class UnusableStartIT {
    @TempDir
    private Path folder;

    /// Makes something unusable below the folder.
    interface Obstacle {
        void put(Path folder) throws IOException;
    }

    /// @param settings `key=value`, with `@` for the folder
    /// @param expected what the message says, with `@` for the folder
    record Case(String title, Obstacle obstacle, List<String> settings, List<String> expected) {
        @Override
        public String toString() {
            return title;
        }
    }

    static Stream<Case> cases() {
        var data = List.of("log.dirs=@/data");
        // In the language of this system.
        String isADirectory =
                catchIOException(() -> Files.readAllBytes(Path.of("."))).getMessage();
        return Stream.of(
                new Case(
                        "a file where the folder should be",
                        folder -> Files.createFile(folder.resolve("data")),
                        data,
                        List.of("@/data", "is in the way", "log.dirs")),
                new Case(
                        "a file above the folder",
                        folder -> Files.createFile(folder.resolve("data")),
                        List.of("log.dirs=@/data/kafka/logs"),
                        List.of("@/data/kafka/logs", "log.dirs")),
                new Case(
                        "a link to nowhere",
                        folder -> Files.createSymbolicLink(folder.resolve("data"), Path.of("/no/such/disk")),
                        data,
                        List.of("@/data", "is in the way", "log.dirs")),
                new Case(
                        "a folder where the lock should be",
                        folder -> Files.createDirectories(folder.resolve("data/.lock")),
                        data,
                        List.of("@/data/.lock", isADirectory, "log.dirs")),
                new Case(
                        "a folder where the identity should be",
                        folder -> Files.createDirectories(folder.resolve("data/meta.properties")),
                        data,
                        List.of("@/data/meta.properties", isADirectory, "log.dirs")),
                new Case(
                        "an identity that nobody can read",
                        folder -> {
                            Files.createDirectories(folder.resolve("data"));
                            Files.writeString(
                                    folder.resolve("data/meta.properties"), "version=1\ncluster.id=c\nnode.id=one\n");
                        },
                        data,
                        List.of("@/data/meta.properties", "node.id = one is no number", "write it anew")),
                new Case(
                        "the folder of another node",
                        folder -> {
                            Files.createDirectories(folder.resolve("data"));
                            Files.writeString(
                                    folder.resolve("data/meta.properties"),
                                    "version=1\n"
                                            + "node.id=5\n"
                                            + "cluster.id=4L6g3nShT-eMCtK--X86sw\n"
                                            + "directory.id=JTbBuHTDTbiwFuREsmBIcA\n");
                        },
                        data,
                        List.of("@/data", "node.id is 1 in the configuration but 5 on disk", "log.dirs")),
                new Case(
                        "a file where the metadata should be",
                        folder -> {
                            Files.createDirectories(folder.resolve("data"));
                            Files.createFile(folder.resolve("data/__cluster_metadata-0"));
                        },
                        data,
                        List.of("@/data/__cluster_metadata-0", "is in the way")),
                new Case(
                        "a file for the metadata log",
                        folder -> Files.createFile(folder.resolve("metadata")),
                        List.of("log.dirs=@/data", "metadata.log.dir=@/metadata"),
                        List.of("@/metadata", "is in the way", "metadata.log.dir")),
                new Case(
                        "a host that nobody knows",
                        _ -> {},
                        List.of("log.dirs=@/data", "listeners=PLAINTEXT://no-such-host.invalid:0"),
                        List.of("PLAINTEXT://no-such-host.invalid:0", "unknown", "listeners")),
                new Case(
                        "the address of another machine",
                        _ -> {},
                        List.of("log.dirs=@/data", "listeners=PLAINTEXT://192.0.2.1:0"),
                        List.of("PLAINTEXT://192.0.2.1:0", "no address of this machine", "advertised.listeners")),
                new Case(
                        "metrics for a host that nobody knows",
                        _ -> {},
                        List.of("log.dirs=@/data", "highwater.http.host=no-such-host.invalid", "highwater.http.port=0"),
                        List.of("no-such-host.invalid", "unknown", "highwater.http")));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void theReasonAndTheWayOutAreSaid(Case unusable) throws IOException, InterruptedException {
        unusable.obstacle.put(folder);

        String said = refusal(unusable.settings);

        assertThat(said)
                .contains(unusable.expected.stream().map(this::inFolder).toList())
                .doesNotContain("Exception");
    }

    @Test
    void aPortThatIsTakenIsNamedWithItsSetting() throws IOException, InterruptedException {
        try (var other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            int port = other.getLocalPort();

            assertThat(refusal(List.of("log.dirs=@/data", "listeners=PLAINTEXT://127.0.0.1:" + port)))
                    .contains("127.0.0.1:" + port, "in use", "listeners");
            assertThat(refusal(List.of("log.dirs=@/data", "highwater.http.port=" + port)))
                    .contains("127.0.0.1:" + port, "in use", "highwater.http.port");
        }
    }

    @Test
    void aFolderInUseIsNamedWithItsSetting() throws IOException, InterruptedException {
        try (var _ = new RunningBroker(folder.resolve("data"))) {
            assertThat(refusal(List.of("log.dirs=@/data")))
                    .contains(inFolder("@/data"), "in use by another broker", "log.dirs");
        }
    }

    /// Another broker of this machine has it, usually.
    @Test
    void metricsThatNobodyAskedForAreNoReasonToStop() throws IOException {
        int port = Settings.HTTP_PORT.defaultValue();
        try (var other = new ServerSocket()) {
            try {
                other.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            } catch (BindException _) {
                // Taken already, which is just as good.
            }

            try (var broker = Broker.start(
                    BrokerConfig.of(Map.of("listeners", "PLAINTEXT://127.0.0.1:0", "log.dirs", inFolder("@/data"))))) {
                assertThat(broker.httpPort()).isEmpty();
            }
        }
    }

    private String refusal(List<String> settings) throws InterruptedException {
        var out = new ByteArrayOutputStream();
        var err = new ByteArrayOutputStream();
        var arguments = new ArrayList<String>();
        Stream.concat(Stream.of("listeners=PLAINTEXT://127.0.0.1:0", "highwater.http.port=-1"), settings.stream())
                .forEach(setting -> arguments.addAll(List.of("--override", inFolder(setting))));

        int status = new CommandLine(print(out), print(err), Map.of()).run(arguments.toArray(String[]::new));

        assertThat(status).isOne();
        return err.toString(StandardCharsets.UTF_8);
    }

    private String inFolder(String text) {
        return text.replace("@", folder.toString());
    }

    private static PrintStream print(ByteArrayOutputStream bytes) {
        return new PrintStream(bytes, true, StandardCharsets.UTF_8);
    }
}
