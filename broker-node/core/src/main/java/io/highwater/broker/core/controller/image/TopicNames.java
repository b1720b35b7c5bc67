package io.highwater.broker.core.controller.image;

import io.highwater.broker.protocol.wire.Namespace;
import java.util.Optional;

/// Validates topic names.
public final class TopicNames {
    /// The maximum name length. A log's directory is named after topic and partition, within 255 bytes.
    public static final int MAX_LENGTH = 249;

    private static final String ALLOWED = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-";

    private TopicNames() {}

    /// Returns why a topic name is invalid, or empty if it is valid.
    public static Optional<String> problem(String name) {
        return problem(name, Namespace.ROOT);
    }

    /// Returns why the name is invalid, or empty. Lengths in the message exclude the namespace's prefix.
    public static Optional<String> problem(String name, Namespace namespace) {
        if (name.isEmpty()) {
            return Optional.of("Topic name is invalid: it must not be empty.");
        }
        if (name.equals(".") || name.equals("..")) {
            return Optional.of("Topic name is invalid: it must not be '.' or '..'.");
        }
        if (name.length() > MAX_LENGTH) {
            int hidden = namespace.prefix().length();
            return Optional.of("Topic name is invalid: it has %s characters, at most %s are allowed."
                    .formatted(name.length() - hidden, MAX_LENGTH - hidden));
        }
        return name.chars().allMatch(TopicNames::isAllowed)
                ? Optional.empty()
                : Optional.of("Topic name '%s' is invalid: only ASCII letters and digits, '.', '_' and '-' are allowed."
                        .formatted(name));
    }

    private static boolean isAllowed(int character) {
        return ALLOWED.indexOf(character) >= 0;
    }
}
