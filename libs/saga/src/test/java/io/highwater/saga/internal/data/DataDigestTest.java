package io.highwater.saga.internal.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class DataDigestTest {
    private static final SagaJson JSON = new SagaJson(JsonMapper.shared());

    record Stop(String town) {}

    record Tour(Set<String> tags, Set<Stop> stops, Map<String, BigDecimal> prices) {}

    record Route(List<String> towns) {}

    record RouteWithNote(List<String> towns, String note) {}

    @Test
    void theOrderOfSetsAndMapsAndTheScaleOfNumbersDoNotCount() {
        assertThat(digest(tour(List.of("a", "b"), "1.50")))
                .isEqualTo(digest(tour(List.of("b", "a"), "1.5")))
                .isNotEqualTo(digest(tour(List.of("a", "b"), "1.51")));
    }

    @Test
    void theOrderOfAListCountsButAnAddedFieldDoesNot() {
        assertThat(digest(new Route(List.of("a", "b"))))
                .isEqualTo(digest(new RouteWithNote(List.of("a", "b"), null)))
                .isNotEqualTo(digest(new Route(List.of("b", "a"))));
    }

    private static Tour tour(List<String> names, String price) {
        var prices = new LinkedHashMap<String, BigDecimal>();
        names.forEach(name -> prices.put(name, new BigDecimal(price)));
        return new Tour(
                new LinkedHashSet<>(names),
                new LinkedHashSet<>(names.stream().map(Stop::new).toList()),
                prices);
    }

    private static String digest(Object data) {
        return DataDigest.of(data, JSON);
    }
}
