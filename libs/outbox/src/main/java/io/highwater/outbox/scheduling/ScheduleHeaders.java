package io.highwater.outbox.scheduling;

/// The headers of each message of a recurring schedule. They are text, which `@Header` converts.
public final class ScheduleHeaders {
    /// The nominal time of the occurrence, as an `Instant`, however late the message is.
    public static final String TIME = "ce_scheduledtime";

    /// The number of occurrences that the message stands for: 1, or more with [Missed#SEND_ONE] after downtime.
    public static final String OCCURRENCES = "ce_occurrences";

    private ScheduleHeaders() {}
}
