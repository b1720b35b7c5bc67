package io.highwater.broker.core.tier;

import java.util.List;

/// What a [TierStep.Sweep] has found.
///
/// @param strays       segments with records that the log does not have
/// @param isComplete   false when it has only gone through a portion
/// @param awaitsUpload whether some objects stay until their offsets are published, and can be compared
public record SweepResult(List<RemoteLogSegmentMetadata> strays, boolean isComplete, boolean awaitsUpload) {}
