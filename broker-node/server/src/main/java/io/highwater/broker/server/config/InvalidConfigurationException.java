package io.highwater.broker.server.config;

import java.util.List;

/// Thrown when the node's configuration is invalid. The message lists all problems, each with the key, the value and
/// the allowed values.
public final class InvalidConfigurationException extends RuntimeException {
    private final List<String> problems;

    public InvalidConfigurationException(List<String> problems) {
        super("The configuration is not usable:\n  - " + String.join("\n  - ", problems));
        this.problems = List.copyOf(problems);
    }

    /// Returns one message per problem.
    public List<String> problems() {
        return problems;
    }
}
