package io.highwater.broker.log.segment;

import java.nio.file.Path;

/// Signals that bytes in a segment do not form a valid batch.
public final class CorruptBatchException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public CorruptBatchException(Path file, long position, String reason) {
        super("corrupt batch in %s at position %s: %s".formatted(file, position, reason));
    }

    CorruptBatchException(Path file, BatchScanner.Damage damage) {
        this(file, damage.position(), damage.reason());
    }
}
