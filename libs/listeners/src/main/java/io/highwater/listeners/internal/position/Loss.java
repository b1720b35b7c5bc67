package io.highwater.listeners.internal.position;

/// The offsets that a listener has missed through an [OffsetReset]. Some may be transaction markers, not messages.
///
/// @param position the next offset that the listener would have read
record Loss(Cause cause, long position, OffsetReset reset) {
    enum Cause {
        /// The log begins after the position.
        DELETED,
        /// The group's committed offset has expired or was deleted.
        EXPIRED,
        /// The log ends before the position, or has other records there.
        TRUNCATED
    }

    long firstOffset() {
        return cause == Cause.TRUNCATED ? Math.max(0, Math.min(reset.logEnd(), position - 1)) : position;
    }

    long lastOffset() {
        return Math.max(firstOffset(), (cause == Cause.TRUNCATED ? position : reset.offset()) - 1);
    }

    String describe() {
        var what = switch (cause) {
            case DELETED -> "records were deleted before it read them, so it skips the offsets %s to %s";
            case EXPIRED -> "its committed offset has expired or was deleted, so it skips the offsets %s to %s";
            case TRUNCATED -> "the log has become shorter, so the offsets %s to %s and all unread ones are gone";
        };
        return "the group %s has lost its position in %s: %s. It continues at offset %s"
                .formatted(
                        reset.place().group(),
                        reset.place().partition(),
                        what.formatted(firstOffset(), lastOffset()),
                        reset.offset());
    }
}
