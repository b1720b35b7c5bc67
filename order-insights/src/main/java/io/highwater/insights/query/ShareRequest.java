package io.highwater.insights.query;

import java.util.Set;

/// What one instance asks of another, or of itself.
///
/// @param standby whether the instance is asked for its standby replicas
public record ShareRequest(int generation, Set<Integer> partitions, boolean standby, Question question) {
    public static final String PATH = "/insights/shares";
}
