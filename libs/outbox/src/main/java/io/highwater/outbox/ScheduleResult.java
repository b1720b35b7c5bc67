package io.highwater.outbox;

import java.time.Instant;
import java.util.UUID;

/// The result of appending a message with a [Schedule].
///
/// @param id the message id (`ce_id`). Each occurrence of a recurring schedule has its own, derived from this one
/// @param dueAt the due time by the database's clock; the time of the `append` if the requested time was in the past
/// @param previous the outcome for the earlier message with the same name. The new message is scheduled regardless
public record ScheduleResult(UUID id, Instant dueAt, CancelResult previous) {}
