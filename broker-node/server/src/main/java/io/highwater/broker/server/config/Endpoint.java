package io.highwater.broker.server.config;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The bound or advertised address of a listener: `NAME://host:port`.
///
/// @param listener the listener name, upper case by convention
/// @param host the host; empty means all interfaces
/// @param port the port; 0 lets the operating system choose
public record Endpoint(String listener, String host, int port) {
    /// Pattern of `host:port`. An IPv6 address may have a zone, and its brackets are optional: templates omit them.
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

    /// Returns a copy with the port that was actually bound.
    public Endpoint withPort(int boundPort) {
        return new Endpoint(listener, host, boundPort);
    }

    /// Returns a copy with the host to advertise to clients.
    public Endpoint withHost(String publicHost) {
        return new Endpoint(listener, publicHost, port);
    }

    @Override
    public String toString() {
        return listener + "://" + (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
