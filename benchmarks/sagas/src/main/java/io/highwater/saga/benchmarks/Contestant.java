package io.highwater.saga.benchmarks;

import static java.util.stream.Collectors.joining;

import java.io.File;
import java.nio.file.Path;
import java.util.Locale;
import java.util.stream.Stream;

/// The saga engine under test. Its [#profile] is also the prefix of its jar names.
enum Contestant {
    NO_ENGINE,
    EVENTUATE,
    HIGHWATER,
    /// The participants ask for batches.
    HIGHWATER_BATCHES;

    String profile() {
        return (this == HIGHWATER_BATCHES ? HIGHWATER : this).name().toLowerCase(Locale.ROOT);
    }

    /// Returns this JVM's class path without the other contestants' jars, whose auto-configurations would run.
    String classPath() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .filter(entry -> Stream.of(values())
                        .noneMatch(other -> !other.profile().equals(profile()) && other.owns(Path.of(entry))))
                .collect(joining(File.pathSeparator));
    }

    private boolean owns(Path jar) {
        return jar.getFileName().toString().startsWith(profile() + "-");
    }
}
