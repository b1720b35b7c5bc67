package io.highwater.broker.server.security.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.broker.log.segment.BatchScanner.Step;
import io.highwater.broker.server.config.ListenerConfig;
import io.highwater.broker.server.security.Principal;
import java.security.MessageDigest;
import java.util.function.Function;

/// The PLAIN mechanism (RFC 4616): the client sends its password. The login module's `user_<name>` options list users.
final class Plain implements Mechanism {
    private static final String USER = "user_";

    private final ListenerConfig config;
    private final Jaas jaas;

    Plain(ListenerConfig config, boolean accepts) {
        this.config = config;
        this.jaas = Jaas.of(config, "PlainLoginModule");
        if (accepts && jaas.options().isEmpty()) {
            throw config.unusable("PLAIN needs %ssasl.jaas.config with a PlainLoginModule and options user_<name>"
                    .formatted(config.prefixes().getFirst()));
        }
    }

    @Override
    public Verifier verifier() {
        return this::verify;
    }

    private Step verify(byte[] message) throws LoginFailedException {
        String[] parts = new String(message, UTF_8).split("\0", 4);
        if (parts.length != 3) {
            throw new LoginFailedException(
                    "the message is malformed", "Invalid SASL/PLAIN response: expected 3 tokens, got " + parts.length);
        }
        String user = parts[1];
        if (user.isEmpty() || parts[2].isEmpty()) {
            String reason = (user.isEmpty() ? "username" : "password") + " not specified";
            throw new LoginFailedException(reason, "Authentication failed: " + reason);
        }
        String password = jaas.options().get(USER + user);
        if (password == null || !MessageDigest.isEqual(parts[2].getBytes(UTF_8), password.getBytes(UTF_8))) {
            // Do not log an unknown name: it may be a password in the wrong field.
            throw new LoginFailedException(
                    password == null ? "unknown user" : "wrong password of user " + user,
                    "Authentication failed: Invalid username or password");
        }
        if (!parts[0].isEmpty() && !parts[0].equals(user)) {
            throw LoginFailedException.foreignAuthorizationId();
        }
        return new Step(new byte[0], Principal.user(user), Step.NEVER);
    }

    @Override
    public Function<String, Prover> provers() {
        byte[] message =
                ("\0" + jaas.required(config, "username") + "\0" + jaas.required(config, "password")).getBytes(UTF_8);
        return _ -> challenge -> challenge == null ? message : null;
    }
}
