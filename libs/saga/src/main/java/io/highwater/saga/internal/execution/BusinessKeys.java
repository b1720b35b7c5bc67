package io.highwater.saga.internal.execution;

import org.jspecify.annotations.Nullable;

/// Checks the business keys of sagas.
public final class BusinessKeys {
    /// Maximum length of a key, which must fit in the outbox as the correlation id of the saga's commands.
    public static final int MAX_CHARS = 64;

    private BusinessKeys() {}

    public static boolean isValid(@Nullable String text) {
        return text != null && !text.isEmpty() && text.length() <= MAX_CHARS && text.indexOf('\0') < 0;
    }
}
