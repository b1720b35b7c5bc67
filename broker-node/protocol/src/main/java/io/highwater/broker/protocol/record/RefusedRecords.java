package io.highwater.broker.protocol.record;

import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.record.BatchValidation.Invalid;
import java.util.ArrayList;
import java.util.List;

/// Collects the records of a batch that a topic rejects, so that one response lists them all and the producer can
/// resend the others.
///
/// Thread-safety: none.
final class RefusedRecords {
    /// The maximum number of record errors to list, so that the response is not many times larger than the batch.
    private static final int MOST_NAMED = 10_000;

    private List<RecordError> errors = List.of();
    private int count;
    private boolean anyOutOfTime;

    boolean isEmpty() {
        return count == 0;
    }

    void withoutKey(int index) {
        if (mayName()) {
            errors.add(new RecordError(index, "A compacted topic needs a key in each record"));
        }
    }

    void outOfTime(int index, long timestamp, BatchRules rules) {
        anyOutOfTime = true;
        if (mayName()) {
            errors.add(new RecordError(
                    index,
                    "Timestamp %s is out of range; it should be within [%s, %s]"
                            .formatted(timestamp, rules.earliestTimestamp(), rules.latestTimestamp())));
        }
    }

    /// Returns the batch's error. As in Apache Kafka, any invalid timestamp makes it `INVALID_TIMESTAMP`.
    Invalid verdict() {
        return new Invalid(
                anyOutOfTime ? ErrorCode.INVALID_TIMESTAMP : ErrorCode.INVALID_RECORD,
                "%s records were refused; the first is record %s: %s"
                        .formatted(
                                count,
                                errors.getFirst().index(),
                                errors.getFirst().message()),
                errors);
    }

    private boolean mayName() {
        if (count == 0) {
            errors = new ArrayList<>();
        }
        count++;
        return count <= MOST_NAMED;
    }
}
