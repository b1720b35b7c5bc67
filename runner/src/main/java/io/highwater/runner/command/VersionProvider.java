package io.highwater.runner.command;

import java.util.Objects;
import picocli.CommandLine.IVersionProvider;

/// Provides the version, commit and Apache Kafka compatibility level from the jar's manifest.
final class VersionProvider implements IVersionProvider {
    @Override
    public String[] getVersion() {
        String version = VersionProvider.class.getPackage().getImplementationVersion();
        return new String[] {"highwater " + Objects.requireNonNullElse(version, "(built from source)")};
    }
}
