package io.highwater.outbox;

import java.time.Instant;
import java.util.UUID;

/// A message that was appended with a [Schedule].
///
/// @param id       the id under which it will travel (`ce_id`)
/// @param dueAt    by the database's clock; the time of the `append` if the schedule's was in the past
/// @param previous what became of the earlier message of the same name. The new message is scheduled in each case
public record ScheduleResult(UUID id, Instant dueAt, CancelResult previous) {}
