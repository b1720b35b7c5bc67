package io.highwater.outbox.internal.scheduling;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.outbox.scheduling.ScheduleHeaders;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// One message of a recurring schedule.
///
/// @param time the nominal time
/// @param count the number of occurrences that the message stands for
public record Occurrence(Instant time, int count) {
    /// Derives the message id, so that consumers recognize an occurrence that a restored database sends again.
    public UUID idIn(String scheduleId) {
        return UUID.nameUUIDFromBytes((scheduleId + time).getBytes(UTF_8));
    }

    /// Adds the [ScheduleHeaders] to a value of the column `headers`.
    public String addTo(@Nullable String headers) {
        return JsonMapper.shared()
                .readValue(headers == null ? "{}" : headers, ObjectNode.class)
                .put(ScheduleHeaders.TIME, time.toString())
                .put(ScheduleHeaders.OCCURRENCES, String.valueOf(count))
                .toString();
    }
}
