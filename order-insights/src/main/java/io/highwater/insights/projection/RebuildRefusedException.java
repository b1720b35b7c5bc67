package io.highwater.insights.projection;

/// Thrown if a rebuild would count fewer orders than the serving generation, and is not forced.
public final class RebuildRefusedException extends RuntimeException {
    RebuildRefusedException(String message) {
        super(message);
    }
}
