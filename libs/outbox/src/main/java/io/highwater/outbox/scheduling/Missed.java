package io.highwater.outbox.scheduling;

/// What a recurring schedule sends when several of its occurrences are due, as after downtime.
public enum Missed {
    /// One message, with the time of the latest occurrence and [their number][ScheduleHeaders#OCCURRENCES].
    SEND_ONE,

    /// One message for each occurrence, the oldest first.
    SEND_ALL,

    /// Only the latest occurrence, and only if it is at most a minute late.
    SEND_NONE
}
