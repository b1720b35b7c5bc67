package io.highwater.outbox.scheduling;

import io.highwater.outbox.scheduling.ScheduledMessage.State;
import org.jspecify.annotations.Nullable;
import org.springframework.util.Assert;

/// Selects a page of scheduled messages. Begin with [#ALL]. The `with…` methods throw an [IllegalArgumentException] for
/// an invalid value. An empty text selects everything.
///
/// @param state null for every state
/// @param name the beginning of the name, in its exact case. It is found through an index, and sorts the page by name
/// @param text a part of the name, topic, key or type, in any case. This search reads the whole table
/// @param cursor the previous page's [nextCursor][ScheduledMessages.Page#nextCursor]; empty for the first page
/// @param size the most messages on the page, from 1 to 1,000
public record ScheduleQuery(@Nullable State state, String name, String text, String cursor, int size) {
    /// The first 50 messages, by due time.
    public static final ScheduleQuery ALL = new ScheduleQuery(null, "", "", "", 50);

    public ScheduleQuery {
        Assert.isTrue(size >= 1 && size <= 1_000, "the size must be from 1 to 1000");
        Assert.doesNotContain(name + text + cursor, "\0", "a search must not have a NUL character");
    }

    public ScheduleQuery withState(State state) {
        return new ScheduleQuery(state, name, text, cursor, size);
    }

    public ScheduleQuery withName(String beginning) {
        return new ScheduleQuery(state, beginning, text, cursor, size);
    }

    public ScheduleQuery withText(String text) {
        return new ScheduleQuery(state, name, text, cursor, size);
    }

    public ScheduleQuery withCursor(String cursor) {
        return new ScheduleQuery(state, name, text, cursor, size);
    }

    public ScheduleQuery withSize(int size) {
        return new ScheduleQuery(state, name, text, cursor, size);
    }
}
