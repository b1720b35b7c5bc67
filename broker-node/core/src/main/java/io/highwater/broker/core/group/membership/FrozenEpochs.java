package io.highwater.broker.core.group.membership;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Comparator;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// An immutable sorted map from units to epochs, in two arrays.
@SuppressWarnings("JdkObsolete") // CurrentAssignment exposes a SortedMap
final class FrozenEpochs<U extends Comparable<U>> extends AbstractMap<U, Integer> implements SortedMap<U, Integer> {
    private final FrozenSet<U> units;
    private final int[] epochs;

    /// @param source a map in the natural order of its keys
    FrozenEpochs(SortedMap<U, Integer> source) {
        this.units = new FrozenSet<>(source.keySet());
        this.epochs = source.values().stream().mapToInt(Integer::intValue).toArray();
    }

    @Override
    public @Nullable Integer get(Object unit) {
        var index = units.indexOf(unit);
        return index < 0 ? null : epochs[index];
    }

    @Override
    public boolean containsKey(Object unit) {
        return units.contains(unit);
    }

    @Override
    public Set<U> keySet() {
        return units;
    }

    @Override
    public Set<Map.Entry<U, Integer>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public Iterator<Map.Entry<U, Integer>> iterator() {
                return IntStream.range(0, epochs.length)
                        .mapToObj(index -> Map.entry(units.get(index), epochs[index]))
                        .iterator();
            }

            @Override
            public int size() {
                return epochs.length;
            }
        };
    }

    @Override
    public @Nullable Comparator<? super U> comparator() {
        return null;
    }

    @Override
    public U firstKey() {
        return units.first();
    }

    @Override
    public U lastKey() {
        return units.last();
    }

    @Override
    public SortedMap<U, Integer> subMap(U from, U to) {
        return new TreeMap<>(this).subMap(from, to);
    }

    @Override
    public SortedMap<U, Integer> headMap(U to) {
        return new TreeMap<>(this).headMap(to);
    }

    @Override
    public SortedMap<U, Integer> tailMap(U from) {
        return new TreeMap<>(this).tailMap(from);
    }
}
