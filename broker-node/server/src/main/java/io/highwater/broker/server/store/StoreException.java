package io.highwater.broker.server.store;

import org.jspecify.annotations.Nullable;

/// Thrown when an object store operation fails. The message is one line with a remedy, and has no credentials.
public class StoreException extends RuntimeException {
    private static final long serialVersionUID = 1;
    private static final int MAX_QUOTED = 600;

    private final String kind;

    public StoreException(String message) {
        this(message, null);
    }

    StoreException(String message, @Nullable Throwable cause) {
        this(message, message, cause);
    }

    private StoreException(String message, String kind, @Nullable Throwable cause) {
        super(message, cause);
        this.kind = kind;
    }

    /// @param reason another program's error message; may be empty, long or multi-line
    static StoreException quoting(String failure, String reason, String advice) {
        String line = reason.replaceAll("[\\p{C}\\p{Z}]+", " ").strip();
        String quoted = line.isEmpty() ? "" : " (" + line.substring(0, Math.min(line.length(), MAX_QUOTED)) + ")";
        return new StoreException(
                failure + quoted + "; " + advice, failure + quoted.replaceAll("\\S*\\d\\d\\S*", "") + advice, null);
    }

    /// Returns a string that is equal for failures that differ only in quoted keys, times or request ids.
    public String kind() {
        return kind;
    }
}
