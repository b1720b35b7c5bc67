package io.highwater.runner.command;

import java.util.Objects;
import picocli.CommandLine.IVersionProvider;

/// Version, commit and level of Apache Kafka, as the build wrote them into the jar.
final class VersionProvider implements IVersionProvider {
    @Override
    public String[] getVersion() {
        String version = VersionProvider.class.getPackage().getImplementationVersion();
        return new String[] {"highwater " + Objects.requireNonNullElse(version, "(built from source)")};
    }
}
