package io.highwater.broker.server.config;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Where a listener binds, or where clients are told to find it: `NAME://host:port`.
///
/// @param listener name of the listener, upper case by custom
/// @param host     empty means every interface
/// @param port     0 lets the system choose
public record Endpoint(String listener, String host, int port) {
    /// `host:port`. An IPv6 address may have a zone, and needs no brackets: templates leave them out.
    static final String ADDRESS =
            "\\[?(?<host>[^:/\\[\\]]*|\\p{XDigit}*:\\p{XDigit}*:[\\p{XDigit}:.]*(?:%[\\w.-]+)?)]?:(?<port>\\d{1,5})";

    private static final Pattern FORM = Pattern.compile("([\\w.-]+)://" + ADDRESS);
    private static final int MAX_PORT = 65_535;

    static Endpoint parse(String text) {
        Matcher matcher = FORM.matcher(text);
        if (!matcher.matches()) {
            throw new IllegalArgumentException(text);
        }
        int port = Integer.parseInt(matcher.group("port"));
        if (port > MAX_PORT) {
            throw new IllegalArgumentException(text);
        }

        return new Endpoint(matcher.group(1).toUpperCase(Locale.ROOT), matcher.group("host"), port);
    }

    /// The same listener at the port that was really bound.
    public Endpoint withPort(int boundPort) {
        return new Endpoint(listener, host, boundPort);
    }

    /// The same listener under the name that clients should use.
    public Endpoint withHost(String publicHost) {
        return new Endpoint(listener, publicHost, port);
    }

    @Override
    public String toString() {
        return listener + "://" + (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
