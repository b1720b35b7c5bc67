package io.highwater.broker.server.metrics;

import java.util.List;

/// A Prometheus metric family: the current samples of one metric.
///
/// @param type `gauge`, `counter`, `histogram` or `untyped`
public record Family(String name, String type, String help, List<Sample> samples) {
    public static Family gauge(String name, String help, List<Sample> samples) {
        return new Family(name, "gauge", help, samples);
    }

    void appendTo(StringBuilder page) {
        page.append("# HELP ").append(name).append(' ').append(help).append('\n');
        page.append("# TYPE ").append(name).append(' ').append(type).append('\n');
        for (Sample sample : samples) {
            page.append(name);
            if (type.equals("histogram")) {
                Histogram.appendSuffix(page, sample);
            } else if (!sample.labels().isEmpty()) {
                page.append('{').append(sample.labels()).append('}');
            }
            page.append(' ').append(number(sample.value())).append('\n');
        }
    }

    private static String number(double value) {
        return value == Math.rint(value) && Math.abs(value) < 1e15
                ? Long.toString((long) value)
                : Double.toString(value);
    }
}
