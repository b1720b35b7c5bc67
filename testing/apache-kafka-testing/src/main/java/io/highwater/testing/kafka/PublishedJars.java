package io.highwater.testing.kafka;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Apache Kafka's jars as Maven resolved them for this module: broker, command-line tools and a logger for them.
public final class PublishedJars {
    private static final String LIST = "class-path.txt";

    private PublishedJars() {}

    /// Returns the jars as a class path for `java -cp`.
    public static String classPath() {
        try (var list = PublishedJars.class.getResourceAsStream(LIST)) {
            if (list == null) {
                throw new IllegalStateException(
                        LIST + " is missing beside this class: the build writes it in its phase generate-resources");
            }
            return new String(list.readAllBytes(), StandardCharsets.UTF_8).strip();
        } catch (IOException e) {
            throw new IllegalStateException("cannot read " + LIST, e);
        }
    }

    /// Returns the path of this JVM's `java` executable.
    public static String java() {
        return Path.of(System.getProperty("java.home"), "bin", "java").toString();
    }

    /// Returns the command line for an Apache Kafka main class, such as `org.apache.kafka.tools.TopicCommand`.
    ///
    /// @param jvmArguments heap, collector and system properties
    public static List<String> command(List<String> jvmArguments, String mainClass, String... arguments) {
        return command(jvmArguments, List.of(), mainClass, arguments);
    }

    /// @param plugins jars or folders that are appended to the class path
    static List<String> command(List<String> jvmArguments, List<Path> plugins, String mainClass, String... arguments) {
        var command = new ArrayList<>(List.of(java()));
        command.addAll(jvmArguments);
        command.addAll(List.of(
                "--sun-misc-unsafe-memory-access=allow",
                "--enable-native-access=ALL-UNNAMED",
                "-Dorg.slf4j.simpleLogger.showDateTime=true",
                "-Dorg.slf4j.simpleLogger.dateTimeFormat=HH:mm:ss.SSS",
                "-cp",
                Stream.concat(Stream.of(classPath()), plugins.stream().map(Path::toString))
                        .collect(Collectors.joining(File.pathSeparator)),
                mainClass));
        command.addAll(List.of(arguments));
        return List.copyOf(command);
    }

    /// Runs a main class to completion and returns its output, which is also written to `output`.
    ///
    /// @throws IOException if the exit code is not 0; the message contains the whole output
    public static String run(Path output, List<String> jvmArguments, String mainClass, String... arguments)
            throws IOException, InterruptedException {
        return run(output, jvmArguments, List.of(), mainClass, arguments);
    }

    static String run(Path output, List<String> jvmArguments, List<Path> plugins, String mainClass, String... arguments)
            throws IOException, InterruptedException {
        int exitCode = new ProcessBuilder(command(jvmArguments, plugins, mainClass, arguments))
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start()
                .waitFor();
        String printed = Files.readString(output);
        if (exitCode != 0) {
            throw new IOException(mainClass + " ended with " + exitCode + ": " + printed);
        }
        return printed;
    }
}
