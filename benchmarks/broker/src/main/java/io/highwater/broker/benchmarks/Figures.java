package io.highwater.broker.benchmarks;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// Prints each measurement as it is added, and finally the median and range of each metric.
public final class Figures {
    private final Map<Key, List<Double>> values = new LinkedHashMap<>();

    private record Key(String contestant, String figure) {}

    /// @param figure name of the metric, ending with its unit
    public void add(int round, String contestant, String figure, double value) {
        print("round " + round, contestant, figure, value, "");
        values.computeIfAbsent(new Key(contestant, figure), key -> new ArrayList<>())
                .add(value);
    }

    public void printMedians() {
        values.forEach((key, all) -> {
            List<Double> sorted = all.stream().sorted().toList();
            String range = String.format(Locale.ROOT, "  (%.2f to %.2f)", sorted.getFirst(), sorted.getLast());
            print("median", key.contestant, key.figure, sorted.get(sorted.size() / 2), range);
        });
    }

    private static void print(String when, String contestant, String figure, double value, String range) {
        System.out.printf(Locale.ROOT, "%-8s %-24s %-34s %10.2f%s%n", when, contestant, figure, value, range);
    }
}
