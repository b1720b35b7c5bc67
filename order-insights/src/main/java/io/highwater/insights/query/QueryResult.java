package io.highwater.insights.query;

import io.highwater.insights.model.Sales;
import io.highwater.insights.projection.ProjectionSnapshot;
import io.highwater.insights.topology.InsightsTopology;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// The result of a query, merged from all relevant partitions.
///
/// @param warnings the reasons why the result may differ from the order database
public record QueryResult(int generation, PartialResult sum, List<String> warnings) {
    static QueryResult of(
            ProjectionSnapshot view, ProjectionSnapshot.Running serving, PartialResult sum, Set<Integer> fromStandby) {
        var warnings = new ArrayList<String>();
        if (!view.trouble().isEmpty() || serving.progress().offsetsBehind() > 0) {
            warnings.add(view.summary());
        }
        if (!fromStandby.isEmpty()) {
            warnings.add("partitions %s answered from standby replicas, which may be behind".formatted(fromStandby));
        }
        Sales late = sum.totals().late();
        warn(
                warnings,
                serving.generation().missedOffsets(),
                "offsets or more were deleted from the log before they were read");
        warn(
                warnings,
                sum.totals().deadLetters(),
                "records are not counted; they are in " + InsightsTopology.DEAD_LETTERS);
        warn(
                warnings,
                late.placed() + late.shipped() + late.rejected() + late.returned(),
                "events came after their minute had closed; they are only in the totals");
        warn(
                warnings,
                sum.totals().unjoined(),
                "orders ended without a known placement; they are in no revenue, item or saga");
        return new QueryResult(serving.generation().number(), sum, warnings);
    }

    private static void warn(List<String> warnings, long count, String what) {
        if (count > 0) {
            warnings.add(count + " " + what);
        }
    }
}
