package io.highwater.broker.server.api;

import java.util.AbstractList;
import java.util.HashSet;
import java.util.List;
import java.util.function.Function;

/// Keeps the memory of a response proportional to its request, by deduplicating entries or building them lazily.
public final class Entries {
    private Entries() {}

    /// Keeps the first entry for each key. A duplicate would repeat its whole result in the response.
    public static <T> List<T> once(List<T> entries, Function<T, ?> key) {
        var seen = new HashSet<Object>();
        return entries.stream().filter(entry -> seen.add(key.apply(entry))).toList();
    }

    /// Returns a view that computes each result during serialization, so that they are never all in memory.
    public static <T, A> List<A> lazily(List<T> entries, Function<T, A> answer) {
        return new AbstractList<>() {
            @Override
            public A get(int index) {
                return answer.apply(entries.get(index));
            }

            @Override
            public int size() {
                return entries.size();
            }
        };
    }
}
