package io.highwater.outbox.consume;

import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.kafka.listener.BatchListenerFailedException;

/// Names the first record of a batch that has not taken effect, and says why. Each reason is a class, because Spring's
/// error handler counts attempts anew exactly when the class changes.
@SuppressWarnings("serial")
abstract sealed class RecordFailure extends BatchListenerFailedException {
    private RecordFailure(ConsumerRecord<?, ?> record, Throwable cause) {
        super(String.valueOf(cause.getMessage()), cause, record);
    }

    /// The database or the broker is down. The record waits.
    static sealed class Outage extends RecordFailure {
        Outage(ConsumerRecord<?, ?> record, Throwable cause) {
            super(record, cause);
        }
    }

    /// One of the [OtherServers] is down.
    static final class OutageElsewhere extends Outage {
        OutageElsewhere(ConsumerRecord<?, ?> record, Throwable cause) {
            super(record, cause);
        }
    }

    /// The servers answer, so this uses up one of the record's attempts.
    static final class Defect extends RecordFailure {
        Defect(ConsumerRecord<?, ?> record, Throwable cause) {
            super(record, cause);
        }
    }
}
