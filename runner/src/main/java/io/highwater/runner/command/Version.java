package io.highwater.runner.command;

import picocli.CommandLine.IVersionProvider;

/// Version, commit and level of Apache Kafka, as the build wrote them into the jar.
final class Version implements IVersionProvider {
    @Override
    public String[] getVersion() {
        String version = Version.class.getPackage().getImplementationVersion();
        // Maven leaves the placeholder if git is missing or refuses the checkout.
        String text = version == null ? "(built from source)" : version.replace("${git.commit.id.abbrev}", "unknown");
        return new String[] {"highwater " + text};
    }
}
