package io.highwater.outbox.internal.json;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.core.JsonParser;
import tools.jackson.core.util.JsonParserDelegate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The content of a JSON document, independent of field order, element order and number notation.
///
/// @param byField the number of occurrences of each value, by field path. The elements of an array share their paths,
///     and nulls are not counted
/// @param sizes the total number of array elements, by field path
public record JsonValues(Map<List<String>, Map<Object, Integer>> byField, Map<List<String>, Integer> sizes) {
    /// Parses JSON without losing digits. A decimal becomes a `double`, Jackson's default, only if that is exact.
    public static JsonNode parse(String json) {
        try (var parser = new DoublesWhereExact(JsonMapper.shared().createParser(json))) {
            return JsonMapper.shared().readValue(parser, JsonNode.class);
        }
    }

    public static JsonValues of(JsonNode json) {
        var values = new JsonValues(new LinkedHashMap<>(), new HashMap<>());
        values.add(List.of(), json);
        return values;
    }

    public boolean has(List<String> field) {
        return byField.containsKey(field);
    }

    /// Returns the field's distinct values; empty if it is absent or null.
    public Set<Object> at(List<String> field) {
        return byField.getOrDefault(field, Map.of()).keySet();
    }

    /// Returns the paths of the matching fields, such as `lines.price`.
    public List<String> fields(Predicate<List<String>> filter) {
        return byField.keySet().stream()
                .filter(filter)
                .map(field -> String.join(".", field))
                .toList();
    }

    /// Returns whether the field has array elements, but fewer than in `other`.
    public boolean lacksElementsOf(JsonValues other, List<String> field) {
        return sizes.getOrDefault(field, Integer.MAX_VALUE) < other.sizes.getOrDefault(field, 0);
    }

    private void add(List<String> field, JsonNode json) {
        var values = byField.computeIfAbsent(field, key -> new HashMap<>());
        if (json.decimalValueOpt().isPresent()) {
            values.merge(json.decimalValue().stripTrailingZeros(), 1, Integer::sum);
        } else if (json.isEmpty() && !json.isNull()) {
            values.merge(json, 1, Integer::sum);
        } else if (json.isArray()) {
            sizes.merge(field, json.size(), Integer::sum);
            json.forEach(element -> add(field, element));
        } else {
            json.forEachEntry((name, value) ->
                    add(Stream.concat(field.stream(), Stream.of(name)).toList(), value));
        }
    }

    private static final class DoublesWhereExact extends JsonParserDelegate {
        DoublesWhereExact(JsonParser delegate) {
            super(delegate);
        }

        @Override
        @SuppressWarnings("BigDecimalEquals") // The scale matters: neither 19.90 nor 1E+3 is a double's text.
        public NumberTypeFP getNumberTypeFP() {
            var number = new BigDecimal(getString());
            var rounded = number.doubleValue();
            return Double.isFinite(rounded) && BigDecimal.valueOf(rounded).equals(number)
                    ? NumberTypeFP.DOUBLE64
                    : NumberTypeFP.BIG_DECIMAL;
        }
    }
}
