package io.highwater.outbox.consume.internal.failure;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.kafka.listener.BatchListenerFailedException;

/// Names the first record of a batch that has not taken effect, and says why. Each reason is a class, because Spring's
/// error handler counts attempts anew exactly when the class changes.
@SuppressWarnings("serial")
public abstract sealed class RecordFailure extends BatchListenerFailedException {
    private RecordFailure(ConsumerRecord<?, ?> record, Throwable cause) {
        super(String.valueOf(cause.getMessage()), cause, record);
    }

    /// As `topic-partition@offset`.
    public static String position(ConsumerRecord<?, ?> message) {
        return message.topic() + "-" + message.partition() + "@" + message.offset();
    }

    ConsumerRecord<?, ?> record() {
        return Objects.requireNonNull(getRecord());
    }

    /// The database or the broker is down. The record waits.
    public static sealed class Outage extends RecordFailure {
        public Outage(ConsumerRecord<?, ?> record, Throwable cause) {
            super(record, cause);
        }
    }

    /// One of the [DependencyOutages] is down.
    public static final class OutageElsewhere extends Outage {
        public OutageElsewhere(ConsumerRecord<?, ?> record, Throwable cause) {
            super(record, cause);
        }
    }

    /// The servers answer, so this uses up one of the record's attempts.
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

        /// @param defects    of its records, in their order; not empty
        /// @param unfinished these records, and those that were not tried
        public static Defect ofBatch(List<Defect> defects, List<? extends ConsumerRecord<?, ?>> unfinished) {
            var first = defects.getFirst();
            return new Defect(
                    first.record(),
                    Objects.requireNonNull(first.getCause()),
                    defects.subList(1, defects.size()),
                    unfinished);
        }

        /// This one, and the others of its batch.
        List<Defect> all() {
            return Stream.concat(Stream.of(this), later.stream()).toList();
        }

        List<? extends ConsumerRecord<?, ?>> unfinished() {
            return unfinished;
        }
    }
}
