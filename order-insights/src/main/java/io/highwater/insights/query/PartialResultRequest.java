package io.highwater.insights.query;

import java.util.Set;

/// A query for specific partitions, which an instance sends to a peer or runs locally.
///
/// @param standby whether to read the standby replicas instead of the active ones
public record PartialResultRequest(int generation, Set<Integer> partitions, boolean standby, InsightsQuery question) {
    public static final String PATH = "/insights/shares";
}
