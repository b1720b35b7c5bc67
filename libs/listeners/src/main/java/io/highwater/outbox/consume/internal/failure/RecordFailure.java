package io.highwater.outbox.consume.internal.failure;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.kafka.listener.BatchListenerFailedException;

/// Identifies the first record of a batch that has not taken effect, and the reason. Each reason is a subclass, because
/// Spring's error handler resets the attempt count exactly when the exception class changes.
@SuppressWarnings("serial")
public abstract sealed class RecordFailure extends BatchListenerFailedException {
    private RecordFailure(ConsumerRecord<?, ?> record, Throwable cause) {
        super(String.valueOf(cause.getMessage()), cause, record);
    }

    /// Formats a record's position as `topic-partition@offset`.
    public static String position(ConsumerRecord<?, ?> message) {
        return message.topic() + "-" + message.partition() + "@" + message.offset();
    }

    ConsumerRecord<?, ?> record() {
        return Objects.requireNonNull(getRecord());
    }

    /// An outage of the database or the broker. The record waits until it ends.
    public static sealed class Outage extends RecordFailure {
        public Outage(ConsumerRecord<?, ?> record, Throwable cause) {
            super(record, cause);
        }
    }

    /// An outage of another server, which [DependencyOutages] tracks.
    public static final class OutageElsewhere extends Outage {
        public OutageElsewhere(ConsumerRecord<?, ?> record, Throwable cause) {
            super(record, cause);
        }
    }

    /// A failure while the servers are up, which uses up one of the record's attempts.
    public static final class Defect extends RecordFailure {
        private final List<Defect> later;
        private final List<? extends ConsumerRecord<?, ?>> unfinished;

        public Defect(ConsumerRecord<?, ?> record, Throwable cause) {
            this(record, cause, List.of(), List.of(record));
        }

        private Defect(
                ConsumerRecord<?, ?> record,
                Throwable cause,
                List<Defect> later,
                List<? extends ConsumerRecord<?, ?>> unfinished) {
            super(record, cause);
            this.later = later;
            this.unfinished = unfinished;
        }

        /// @param defects the failures of the batch's records, in order; not empty
        /// @param unfinished the failed records, and those that were not attempted
        public static Defect ofBatch(List<Defect> defects, List<? extends ConsumerRecord<?, ?>> unfinished) {
            var first = defects.getFirst();
            return new Defect(
                    first.record(),
                    Objects.requireNonNull(first.getCause()),
                    defects.subList(1, defects.size()),
                    unfinished);
        }

        /// Returns all failures of the batch, beginning with this one.
        List<Defect> all() {
            return Stream.concat(Stream.of(this), later.stream()).toList();
        }

        List<? extends ConsumerRecord<?, ?>> unfinished() {
            return unfinished;
        }
    }
}
