package io.highwater.listeners.internal.decode;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class RecordIdsTest {
    record Primitive(long eventId) {}

    record Boxed(Long eventId) {}

    static class WithField {
        long eventId;
    }

    /// Has the accessors that Protobuf generates for an `optional` field.
    record WithPresence(long getEventId, boolean hasEventId) {}

    @Test
    void aZeroIsNoIdWhereItMayStandForAnAbsentField() {
        assertThat(RecordIds.ofField(new Primitive(0), "eventId")).isEmpty();
        assertThat(RecordIds.ofField(new WithField(), "eventId")).isEmpty();
        assertThat(RecordIds.ofField(new WithPresence(0, false), "event_id")).isEmpty();

        assertThat(RecordIds.ofField(new Primitive(7), "eventId")).contains("7");
        assertThat(RecordIds.ofField(new Boxed(0L), "eventId")).contains("0");
        assertThat(RecordIds.ofField(new WithPresence(0, true), "event_id")).contains("0");
        assertThat(RecordIds.ofField(Map.of("meta", Map.of("id", 0)), "meta.id"))
                .contains("0");
    }
}
