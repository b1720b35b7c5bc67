package io.highwater.broker.log.directory;

import java.nio.file.Path;

/// Signals that a log directory's metadata file cannot be parsed, or assigns the directory to another node.
public final class UnusableDirectoryException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public UnusableDirectoryException(Path file, String reason) {
        super("cannot use %s: %s".formatted(file, reason));
    }
}
