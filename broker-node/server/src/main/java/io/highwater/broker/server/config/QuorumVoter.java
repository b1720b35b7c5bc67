package io.highwater.broker.server.config;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// One entry of `controller.quorum.voters`: `id@host:port`.
public record QuorumVoter(int id, String host, int port) {
    private static final Pattern FORM = Pattern.compile("(\\d{1,10})@(?:[\\w.-]*://)?" + Endpoint.ADDRESS);

    static QuorumVoter parse(String text) {
        Matcher matcher = FORM.matcher(text);
        if (!matcher.matches() || matcher.group("host").isEmpty()) {
            throw new IllegalArgumentException(text);
        }

        return new QuorumVoter(
                Integer.parseInt(matcher.group(1)), matcher.group("host"), Integer.parseInt(matcher.group("port")));
    }

    @Override
    public String toString() {
        return id + "@" + host + ":" + port;
    }
}
