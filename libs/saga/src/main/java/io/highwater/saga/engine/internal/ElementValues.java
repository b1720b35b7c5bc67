package io.highwater.saga.engine.internal;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The stored elements of one step, and the unsaved changes to them. A decision loads only the elements that it needs,
/// so the cost of a reply does not depend on the length of the list.
///
/// Thread-safety: immutable, apart from its loader.
public final class ElementValues {
    private static final String KEY_PREFIX = "ELEMENTS/";

    /// The loader of the stored elements; null if all elements are in `changed`.
    private final @Nullable Loader stored;

    /// The changed elements by index. This is an array because it is copied for each change.
    private final @Nullable Element[] changed;

    /// @param hasReply whether a reply to the element's action has changed the element
    public record Element(Object value, boolean hasReply) {}

    /// Loads the stored elements of one step, each at most once.
    public interface Loader {
        Element get(int index);

        /// Returns all elements in list order.
        List<Element> all();
    }

    private ElementValues(@Nullable Loader stored, @Nullable Element[] changed) {
        this.stored = stored;
        this.changed = changed;
    }

    /// Returns the elements of a step that is beginning, none of which is stored yet.
    public static ElementValues of(List<?> values) {
        return new ElementValues(
                null, values.stream().map(value -> new Element(value, false)).toArray(Element[]::new));
    }

    public static ElementValues storedIn(Loader loader) {
        return new ElementValues(loader, new Element[0]);
    }

    /// Returns the key of a step's elements in `Saga.replies`.
    public static String keyOf(String step) {
        return KEY_PREFIX + step;
    }

    public Element get(int index) {
        var element = index < changed.length ? changed[index] : null;
        return element == null ? Objects.requireNonNull(stored).get(index) : element;
    }

    public List<Object> values() {
        var all = stored == null ? List.<Element>of() : stored.all();
        return IntStream.range(0, Math.max(all.size(), changed.length))
                .mapToObj(index -> get(index).value())
                .toList();
    }

    public ElementValues with(int index, Element element) {
        var more = Arrays.copyOf(changed, Math.max(changed.length, index + 1));
        more[index] = element;
        return new ElementValues(stored, more);
    }

    /// Returns the elements that have unsaved changes, by index.
    public Map<Integer, Element> changes() {
        var changes = new HashMap<Integer, Element>();
        for (int index = 0; index < changed.length; index++) {
            if (changed[index] != null) {
                changes.put(index, changed[index]);
            }
        }
        return changes;
    }
}
