package io.highwater.listeners.internal.handle;

import io.highwater.listeners.internal.retry.RecordFailure;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The counter `highwater.consumer.skipped` of records that reach no handler, tagged with group, topic and reason. It
/// also logs once for each group that only skips, because its operator may be waiting for it to handle them again.
///
/// Thread-safety: any thread.
public final class SkippedRecordMetrics {
    private static final Logger LOG = LoggerFactory.getLogger(SkippedRecordMetrics.class);

    /// Duplicates in a row that are reported although the offsets were not seen to go back.
    private static final int LONG_RUN = 1_000;

    private final MeterRegistry meters;
    private final Map<String, Integer> runs = new ConcurrentHashMap<>();
    private final Set<String> reported = ConcurrentHashMap.newKeySet();

    public SkippedRecordMetrics(MeterRegistry meters) {
        this.meters = meters;
    }

    /// Counts the duplicates of a committed transaction.
    void count(String group, Admitted admitted) {
        admitted.duplicates.forEach(delivery -> count(group, delivery.record(), "duplicate"));
        if (!admitted.open.isEmpty()) {
            runs.remove(group);
        } else if ((runs.merge(group, admitted.duplicates.size(), Integer::sum) >= LONG_RUN || admitted.isRewound)
                && reported.add(group)) {
            LOG.warn(
                    "the group {} skips the records that it reads, such as {}, because it has handled them before. Resetting offsets repeats no effect. To rebuild a read model, give its listener a @ResetHandler and run './highwater replay {}'",
                    group,
                    RecordFailure.position(admitted.duplicates.getFirst().record()),
                    group);
        }
    }

    /// Counts a message of a type that the listener does not take.
    void unknownType(String group, ConsumerRecord<?, ?> record) {
        count(group, record, "unknown_type");
    }

    private void count(String group, ConsumerRecord<?, ?> record, String reason) {
        meters.counter("highwater.consumer.skipped", "group", group, "topic", record.topic(), "reason", reason)
                .increment();
    }
}
