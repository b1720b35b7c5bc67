package io.highwater.build.archives;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/// Makes `build/archives/target/highwater-VERSION-SYSTEM.tar.gz` and `highwater-broker-VERSION.tar.gz` from the jars
/// of a finished build.
public final class Archives {
    private static final List<String> SERVICES = List.of(
            "order-service",
            "inventory-service",
            "payment-service",
            "saga-orchestrator",
            "notification-service",
            "outbox-relay",
            "order-insights",
            "console",
            "connect-worker");

    /// What the start script and the runner read besides the programs.
    private static final List<String> SETTINGS = List.of(
            "highwater",
            ".env",
            "LICENSE",
            "infrastructure/java",
            "infrastructure/postgres/init.sql",
            "infrastructure/postgres/postgresql.conf",
            "infrastructure/redis/redis.conf");

    /// Apache Kafka's tools, and what their scripts are called there.
    private static final String KAFKA_JARS =
            "libs/testing/apache-kafka-testing/target/classes/io/highwater/testing/kafka/class-path.txt";

    private final Path root;
    private final Path target;
    private final Notices notices;

    /// On this program's own class path, because it depends on the broker.
    private final List<Path> brokerLibraries;

    private Archives(Path root, Notices notices, List<Path> brokerLibraries) {
        this.root = root;
        this.target = root.resolve("build/archives/target");
        this.notices = notices;
        this.brokerLibraries = brokerLibraries;
    }

    /// @param arguments the checkout, the version, and Maven's local repository
    public static void main(String[] arguments) throws IOException, InterruptedException {
        var version = arguments[1];
        var archives = new Archives(
                Path.of(arguments[0]).toRealPath(),
                new Notices(Path.of(arguments[2]), version),
                classPath(System.getProperty("java.class.path")));
        archives.buildBroker("highwater-broker-" + version);
        archives.buildPlatform("highwater-" + version);
    }

    private static List<Path> classPath(String jars) {
        return Arrays.stream(jars.split(":"))
                .map(Path::of)
                .filter(jar -> jar.toString().endsWith(".jar"))
                .toList();
    }

    private void buildPlatform(String name) throws IOException, InterruptedException {
        var home = new Folder(target.resolve(name));
        home.clear();
        var programs = home.folder("programs");
        for (var service : SERVICES) {
            // Spring Boot's own way to take its jar apart. Libraries that services share are there once.
            Command.run(
                    Command.java(),
                    "-Djarmode=tools",
                    "-jar",
                    root.resolve(service)
                            .resolve("target")
                            .resolve(service + ".jar")
                            .toString(),
                    "extract",
                    "--force",
                    "--destination",
                    programs.path().toString());
        }
        programs.copy(root.resolve("runner/target/runner.jar"));
        programs.folder("lib").copyAll(root.resolve("runner/target/lib"));
        programs.copy(brokerJar());
        programs.copy(root.resolve("application-host/target/application-host.jar"));
        home.copy(root.resolve("build/archives/platform/README.md"));
        for (var file : SETTINGS) {
            home.folder(Path.of(file).getParent()).copy(root.resolve(file));
        }
        notices.write(
                home.path().resolve("NOTICES"),
                Stream.concat(programs.folder("lib").jars().stream(), brokerLibraries.stream())
                        .toList());
        // PostgreSQL and Redis are programs for the system of this build.
        home.pack("-%s-%s".formatted(system(), System.getProperty("os.arch")));
    }

    private void buildBroker(String name) throws IOException, InterruptedException {
        var home = new Folder(target.resolve(name));
        home.clear();
        home.copyAll(root.resolve("build/archives/broker"));
        home.copy(root.resolve("LICENSE"));
        home.folder("lib").copy(brokerJar());
        home.folder("lib").copy(root.resolve("infrastructure/java/broker.options"));
        var tools = home.folder("lib/kafka-tools");
        for (var jar : classPath(Files.readString(root.resolve(KAFKA_JARS)).strip())) {
            tools.copy(jar);
        }
        for (var line : Files.readAllLines(root.resolve("build/archives/kafka-tools.txt"))) {
            var tool = line.split(" +");
            home.folder("bin").write(tool[0] + ".sh", """
                #!/bin/sh
                exec "$(dirname "$0")/kafka-run-class.sh" %s "$@"
                """.formatted(tool[1]));
        }
        notices.write(
                home.path().resolve("NOTICES"),
                Stream.concat(tools.jars().stream(), brokerLibraries.stream()).toList());
        home.pack("");
    }

    private Path brokerJar() {
        return root.resolve("broker-node/server/target/broker-server.jar");
    }

    private static String system() {
        return System.getProperty("os.name").startsWith("Mac") ? "mac" : "linux";
    }
}
