package io.highwater.kafka.deadletter;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// An operator's redrive or discard of one dead letter, as a note in [DeadLetterTopics#AUDIT] under its id. It holds
/// nothing of the record's content, which must not outlast the dead letter.
///
/// @param action `redrive` or `discard`
/// @param topic the dead letter topic
/// @param record the original position, such as `loans-2@15`
/// @param failedAtMs the failure that the operator has seen. A later failure of the same record waits anew
/// @param request null for a discard
record Decision(
        String action,
        String topic,
        String group,
        String record,
        Instant at,
        String operator,
        String reason,
        long failedAtMs,
        @Nullable RedriveRequest request) {}
