package io.highwater.broker.core.tier;

import java.util.List;

/// The result of a [TierStep.Sweep].
///
/// @param strays segments with records that are not in the log
/// @param isComplete false if the sweep has processed only some of the objects
/// @param awaitsUpload whether some objects are kept until their offsets are published and can be compared
public record SweepResult(List<RemoteLogSegmentMetadata> strays, boolean isComplete, boolean awaitsUpload) {}
