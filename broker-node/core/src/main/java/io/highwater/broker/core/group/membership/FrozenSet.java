package io.highwater.broker.core.group.membership;

import java.util.AbstractSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// An immutable sorted set backed by one array: 4 bytes per element, where a tree needs 40.
@SuppressWarnings("JdkObsolete") // MembershipState exposes a SortedSet
final class FrozenSet<E extends Comparable<E>> extends AbstractSet<E> implements SortedSet<E> {
    private final List<E> elements;

    /// @param sorted the elements in their natural order
    FrozenSet(Set<E> sorted) {
        this.elements = List.copyOf(sorted);
    }

    /// Returns the element's index, or a negative value if it is absent.
    @SuppressWarnings("unchecked") // as in TreeSet, an element of another type throws
    int indexOf(Object element) {
        return Collections.binarySearch(elements, (E) element);
    }

    E get(int index) {
        return elements.get(index);
    }

    @Override
    public boolean contains(Object element) {
        return indexOf(element) >= 0;
    }

    @Override
    public Iterator<E> iterator() {
        return elements.iterator();
    }

    @Override
    public int size() {
        return elements.size();
    }

    @Override
    public @Nullable Comparator<? super E> comparator() {
        return null;
    }

    @Override
    public E first() {
        return elements.getFirst();
    }

    @Override
    public E last() {
        return elements.getLast();
    }

    @Override
    public SortedSet<E> subSet(E from, E to) {
        return new TreeSet<>(this).subSet(from, to);
    }

    @Override
    public SortedSet<E> headSet(E to) {
        return new TreeSet<>(this).headSet(to);
    }

    @Override
    public SortedSet<E> tailSet(E from) {
        return new TreeSet<>(this).tailSet(from);
    }
}
