package io.highwater.broker.benchmarks;

import io.highwater.testing.kafka.PublishedJars;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// The Highwater broker, started like the `highwater` script does: with the same JVM options and an AOT cache from a
/// training run (`--rehearse`).
///
/// @param flushMode `group-commit` or `page-cache`
record Highwater(Path jar, String flushMode, Map<String, String> settings) implements Contestant {
    /// JVM options file, relative to this module, which is the benchmarks' working directory.
    private static final Path OPTIONS = Path.of("../../infrastructure/java/broker.options");

    Highwater(Path jar, String flushMode) {
        this(jar, flushMode, Map.of());
    }

    @Override
    public String name() {
        return "highwater(" + flushMode + ")";
    }

    /// Creates the AOT cache if it is missing or stale. Formatting the storage is part of the measured first start.
    @Override
    public void prepare(Path directory, int port) throws IOException, InterruptedException {
        if (Files.exists(cache()) && Files.getLastModifiedTime(cache()).compareTo(Files.getLastModifiedTime(jar)) > 0) {
            return;
        }
        Process rehearsal = new ProcessBuilder(java("-XX:AOTCacheOutput=" + cache(), "--rehearse"))
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("rehearsal.out").toFile())
                .start();
        if (rehearsal.waitFor() != 0) {
            throw new IllegalStateException("the rehearsal failed: " + directory.resolve("rehearsal.out"));
        }
    }

    @Override
    public ProcessBuilder command(Path directory, int port) {
        var node = new ProcessBuilder(java(
                "-XX:AOTCache=" + cache(),
                "--override",
                "listeners=PLAINTEXT://127.0.0.1:" + port,
                "--override",
                "highwater.http.port=-1",
                "--override",
                "flush.mode=" + flushMode,
                "--override",
                "log.dirs=" + directory.resolve("data")));
        settings.forEach((key, value) -> node.command().addAll(List.of("--override", key + "=" + value)));
        return node;
    }

    /// Returns the command that starts a node, without broker settings.
    List<String> java() {
        return java("-XX:AOTCache=" + cache());
    }

    private Path cache() {
        return jar.resolveSibling("broker-server.aot");
    }

    private List<String> java(String cacheOption, String... arguments) {
        var command = new ArrayList<>(List.of(
                PublishedJars.java(),
                "@" + OPTIONS,
                "-Xmx" + System.getProperty("highwater.heap", "128m"),
                cacheOption,
                "-Xlog:aot=off,cds=off",
                "-jar",
                jar.toString()));
        command.addAll(List.of(arguments));
        return command;
    }
}
