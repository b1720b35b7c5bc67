package io.highwater.outbox;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Makes foreign text safe for a log message. The application's log pattern may print it as it is.
public final class LogText {
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}]");

    private LogText() {}

    /// With a `?` for each line break and control character, so that it can neither forge a line nor steer a terminal.
    public static String of(@Nullable Object text) {
        return CONTROL.matcher(String.valueOf(text)).replaceAll("?");
    }
}
