package io.highwater.insights.projection;

/// A rebuild would lose numbers.
public final class RebuildRefusedException extends RuntimeException {
    RebuildRefusedException(String message) {
        super(message);
    }
}
