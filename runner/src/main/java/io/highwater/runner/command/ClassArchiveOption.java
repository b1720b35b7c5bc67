package io.highwater.runner.command;

import picocli.CommandLine.Option;

/// The `--no-class-archives` option of the commands that start services.
final class ClassArchiveOption {
    @Option(
            names = "--no-class-archives",
            description =
                    "Writes no class archives in the background after the start. Without them the next start takes"
                            + " twice the work.")
    private boolean left;

    boolean areWritten() {
        return !left;
    }
}
