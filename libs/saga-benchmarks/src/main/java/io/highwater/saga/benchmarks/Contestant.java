package io.highwater.saga.benchmarks;

import static java.util.stream.Collectors.joining;

import java.io.File;
import java.nio.file.Path;
import java.util.Locale;
import java.util.stream.Stream;

/// What runs the steps. In lower case, its name is a profile of the application, and the prefix of its jars.
enum Contestant {
    NO_ENGINE,
    EVENTUATE,
    HIGHWATER;

    String profile() {
        return name().toLowerCase(Locale.ROOT);
    }

    /// This JVM's class path without the jars of the other contestants, whose auto-configurations would start.
    String classPath() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .filter(entry -> Stream.of(values()).noneMatch(other -> other != this && other.owns(Path.of(entry))))
                .collect(joining(File.pathSeparator));
    }

    private boolean owns(Path jar) {
        return jar.getFileName().toString().startsWith(profile() + "-");
    }
}
