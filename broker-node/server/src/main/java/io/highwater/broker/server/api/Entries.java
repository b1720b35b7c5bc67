package io.highwater.broker.server.api;

import java.util.AbstractList;
import java.util.HashSet;
import java.util.List;
import java.util.function.Function;

/// Keeps the memory of a response proportional to its request, by deduplicating entries or building them lazily.
public final class Entries {
    private Entries() {}

    /// The first entry for each key. One that is repeated would have its whole answer repeated.
    public static <T> List<T> once(List<T> entries, Function<T, ?> key) {
        var seen = new HashSet<Object>();
        return entries.stream().filter(entry -> seen.add(key.apply(entry))).toList();
    }

    /// Answers that are made one at a time while they are written, and so are never all in memory.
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
