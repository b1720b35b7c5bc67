package io.highwater.saga.internal.execution;

import org.jspecify.annotations.Nullable;

/// Checks the business keys of sagas.
public final class BusinessKeys {
    /// The key is the correlation id of the commands, and the outbox has room for so many characters.
    public static final int MAX_CHARS = 64;

    private BusinessKeys() {}

    public static boolean isValid(@Nullable String text) {
        return text != null && !text.isEmpty() && text.length() <= MAX_CHARS && text.indexOf('\0') < 0;
    }
}
