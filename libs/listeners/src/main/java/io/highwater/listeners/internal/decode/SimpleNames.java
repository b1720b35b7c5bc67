package io.highwater.listeners.internal.decode;

import io.highwater.outbox.MessageTypes;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Remembers which full type names have had one simple name in a topic.
///
/// Thread-safety: any thread.
final class SimpleNames {
    private final Map<List<String>, List<String>> fullNames = new ConcurrentHashMap<>();

    /// Returns `BookLent` for `com.example.Loans$BookLent`, and for `BookLent.v1`.
    static String of(String type) {
        var name = MessageTypes.nameOf(type);
        return name.substring(Math.max(name.lastIndexOf('.'), name.lastIndexOf('$')) + 1);
    }

    /// Returns up to two of the full names that the topic has had for this one's simple name.
    List<String> note(String topic, String name) {
        return name.equals(of(name))
                ? List.of()
                : fullNames.merge(
                        List.of(topic, of(name)),
                        List.of(name),
                        (earlier, later) -> earlier.size() > 1 || earlier.contains(name)
                                ? earlier
                                : List.of(earlier.getFirst(), name));
    }
}
