package io.highwater.outbox.web;

import java.math.BigInteger;
import java.time.Duration;
import java.util.regex.Pattern;

/// Reads the `Prefer` header of RFC 7240.
public final class Preferences {
    private static final Pattern WAIT = Pattern.compile("(?i)(?:^|,)\\s*wait\\s*=\\s*(\"?)(\\d+)\\1\\s*(?:[;,]|$)");

    private Preferences() {}

    /// Returns how long the client is willing to wait, as in `Prefer: wait=10`, but at most `limit`. It is zero without
    /// that preference, and for a malformed one, which a server must ignore.
    public static Duration waitOf(String prefer, Duration limit) {
        var wait = WAIT.matcher(prefer);
        if (!wait.find()) {
            return Duration.ZERO;
        }
        var seconds = new BigInteger(wait.group(2)).min(BigInteger.valueOf(limit.toSeconds()));
        return Duration.ofSeconds(seconds.longValue());
    }
}
