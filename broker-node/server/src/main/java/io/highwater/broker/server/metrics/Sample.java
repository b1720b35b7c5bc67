package io.highwater.broker.server.metrics;

import java.util.Comparator;
import java.util.List;

/// One Prometheus sample: its labels and its current value.
///
/// @param labels the labels without the braces, such as `topic="orders",partition="3"`; may be empty
public record Sample(String labels, double value) {
    private static final int MAX_LABEL_LENGTH = 500;

    /// Creates a sample without labels.
    public static Sample of(double value) {
        return new Sample("", value);
    }

    /// Keeps the samples with the largest values. One per group and partition would be too many for a scrape.
    public static List<Sample> largest(List<Sample> samples, int most) {
        return samples.size() <= most
                ? samples
                : samples.stream()
                        .sorted(Comparator.comparingDouble(Sample::value).reversed())
                        .limit(most)
                        .toList();
    }

    /// Formats a label with its value escaped. Clients choose some values, so a very long one is truncated.
    public static String label(String name, String value) {
        String shown = value.length() <= MAX_LABEL_LENGTH
                ? value
                : value.substring(0, MAX_LABEL_LENGTH) + "~" + Integer.toHexString(value.hashCode());
        return name + "=\"" + shown.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + "\"";
    }
}
