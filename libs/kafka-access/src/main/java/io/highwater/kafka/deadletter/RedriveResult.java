package io.highwater.kafka.deadletter;

import java.util.Objects;
import org.apache.kafka.clients.producer.ProducerRecord;

/// An application's answer to a [RedriveRequest], as a note in [DeadLetterTopics#RESULTS] under the dead letter's id.
///
/// @param failedAtMs the time up to which failures of the record are settled, if the outcome settles any
/// @param detail why the redrive was refused, or empty
public record RedriveResult(String topic, int round, long failedAtMs, Outcome outcome, String detail) {

    /// How a redrive has ended.
    public enum Outcome {
        HANDLED("handled"),
        SKIPPED("skipped as a duplicate, or by the listener"),
        FAILED("failed again"),

        /// A dead letter that named no group has failed again, and its successor has another id.
        REPLACED("failed again"),

        OVERTAKEN("left out, because a later record of its key has arrived since"),
        REFUSED("refused");

        private final String text;

        Outcome(String text) {
            this.text = text;
        }

        boolean settles() {
            return isSuccess() || this == REPLACED;
        }

        public boolean isSuccess() {
            return this == HANDLED || this == SKIPPED;
        }
    }

    public RedriveResult {
        topic = topic.intern();
        Objects.requireNonNull(outcome);
        detail = detail.intern();
    }

    public static RedriveResult of(RedriveRequest request, Outcome outcome, String detail) {
        // Copies that a crash has written after the operator's look are settled too, as the record has taken effect.
        var upToMs =
                outcome.isSuccess() ? Math.max(request.failedAtMs(), System.currentTimeMillis()) : request.failedAtMs();
        return new RedriveResult(request.topic(), request.round(), upToMs, outcome, detail);
    }

    public ProducerRecord<byte[], byte[]> toRecord(DeadLetterId id) {
        return Ledger.note(DeadLetterTopics.RESULTS, id, this);
    }

    /// Returns the outcome in words.
    public String describe() {
        return detail.isEmpty() ? outcome.text : outcome.text + ": " + detail;
    }
}
