package io.highwater.broker.protocol.wire;

/// A prefix on the stored names of topics, groups and transactional ids, which is hidden from their clients.
public record Namespace(String prefix) {
    /// The namespace without a prefix, which contains every name and changes none.
    public static final Namespace ROOT = new Namespace("");

    /// Converts a client's name to its stored form by adding the prefix.
    public String qualify(String name) {
        return prefix.isEmpty() ? name : prefix + name;
    }

    /// Like [#qualify], but returns a topic name unchanged if only the prefix would make it valid.
    public String qualifyTopic(String name) {
        return isNeverATopic(name) ? name : qualify(name);
    }

    public boolean contains(String stored) {
        return stored.startsWith(prefix);
    }

    /// Whether [#qualifyTopic] can return this name.
    public boolean containsTopic(String stored) {
        return contains(stored) || isNeverATopic(stored);
    }

    /// Converts a stored name to the client's form by removing the prefix.
    ///
    /// @throws IllegalArgumentException for a name of another namespace, which must not reach the client
    public String unqualify(String stored) {
        if (!containsTopic(stored)) {
            throw new IllegalArgumentException("'%.300s' is outside the namespace %s".formatted(stored, prefix));
        }
        return contains(stored) ? stored.substring(prefix.length()) : stored;
    }

    /// Removes the prefix from all stored names that a message quotes.
    public String unqualifyText(String text) {
        return prefix.isEmpty() ? text : text.replace(prefix, "");
    }

    private static boolean isNeverATopic(String name) {
        return name.isEmpty() || name.equals(".") || name.equals("..");
    }
}
