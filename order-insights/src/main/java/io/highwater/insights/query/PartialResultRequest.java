package io.highwater.insights.query;

import java.util.Set;

/// What one instance asks of another, or of itself.
///
/// @param standby whether the instance is asked for its standby replicas
public record PartialResultRequest(int generation, Set<Integer> partitions, boolean standby, InsightsQuery question) {
    public static final String PATH = "/insights/shares";
}
