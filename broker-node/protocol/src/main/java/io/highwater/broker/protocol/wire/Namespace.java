package io.highwater.broker.protocol.wire;

/// A prefix on the stored names of topics, groups and transactional ids, which is hidden from their clients.
public record Namespace(String prefix) {
    /// Contains every name, and changes none.
    public static final Namespace ROOT = new Namespace("");

    /// The stored form of a client's name.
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

    /// The client's form of a stored name.
    ///
    /// @throws IllegalArgumentException for a name of another namespace, which must not reach the client
    public String unqualify(String stored) {
        if (!containsTopic(stored)) {
            throw new IllegalArgumentException("'%.300s' is outside the namespace %s".formatted(stored, prefix));
        }
        return contains(stored) ? stored.substring(prefix.length()) : stored;
    }

    /// The client's form of a text that quotes stored names.
    public String unqualifyText(String text) {
        return prefix.isEmpty() ? text : text.replace(prefix, "");
    }

    private static boolean isNeverATopic(String name) {
        return name.isEmpty() || name.equals(".") || name.equals("..");
    }
}
