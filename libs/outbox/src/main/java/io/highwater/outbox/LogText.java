package io.highwater.outbox;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Sanitizes untrusted text for log messages, because the application's log pattern may print it unescaped.
public final class LogText {
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}]");

    private LogText() {}

    /// Replaces line breaks and control characters with `?`, to prevent forged log lines and terminal escapes.
    public static String of(@Nullable Object text) {
        return CONTROL.matcher(String.valueOf(text)).replaceAll("?");
    }
}
