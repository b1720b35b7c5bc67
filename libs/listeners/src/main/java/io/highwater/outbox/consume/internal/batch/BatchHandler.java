package io.highwater.outbox.consume.internal.batch;

import io.highwater.outbox.Inbox;
import io.highwater.outbox.consume.internal.failure.DependencyOutages;
import io.highwater.outbox.consume.internal.failure.OutageProbe;
import io.highwater.outbox.consume.internal.failure.RecordFailure;
import io.highwater.outbox.consume.internal.failure.RetryPolicies;
import io.highwater.outbox.consume.internal.retry.RecordKey;
import io.highwater.outbox.consume.internal.transaction.HandlerTransactionResolver;
import io.highwater.outbox.consume.internal.transaction.ListenerTransactions;
import io.highwater.outbox.internal.message.PayloadReader;
import io.highwater.outbox.internal.outage.OutageLog;
import io.micrometer.observation.ObservationRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/// Handles the records of a poll in order, each in its own transaction, as far as the [BatchLimit] allows. A failed
/// record blocks only later records of the same key. Failures are passed to the container's error handler, which has
/// the unfinished records redelivered.
///
/// A listener that asks for batches gets one transaction for all records. If that fails, each record gets its own,
/// which shows the one at fault.
///
/// Thread-safety: any thread; the records of a key are handled by one at a time.
public final class BatchHandler {

    private final TransactionalHandler transactions;

    /// Outcomes of records that get their own transaction, kept while the record is in memory. A record that is
    /// fetched again is a different object, and is deduplicated by the inbox.
    private final Map<ConsumerRecord<?, ?>, Result> results = Collections.synchronizedMap(new WeakHashMap<>());

    public BatchHandler(TransactionalHandler transactions) {
        this.transactions = transactions;
    }

    /// The collaborators and settings that all listeners of a service share.
    public record Context(
            PayloadReader payloads,
            Inbox inbox,
            ListenerTransactions transactions,
            HandlerTransactionResolver resolver,
            OutageProbe probe,
            OutageLog outages,
            DependencyOutages otherServers,
            ObservationRegistry observations,
            MessageMdc logKeys,
            SkippedRecordMetrics skipped,
            Duration maxBatchTime,
            RetryPolicies retryPolicies) {}

    public String group() {
        return transactions.group();
    }

    public RecordDecoder decoder() {
        return transactions.decoder();
    }

    boolean takesBatches(Invoker invoker) {
        return transactions.takesBatches(invoker);
    }

    /// Handles the records, and returns those that were not attempted because of the limit.
    ///
    /// @throws RecordFailure if a record has failed
    public List<ConsumerRecord<byte[], byte[]>> handle(
            List<ConsumerRecord<byte[], byte[]>> records, Invoker invoker, BatchLimit limit) {
        transactions.assignIds(records);
        if (records.size() > 1 && takesBatches(invoker) && records.stream().noneMatch(results::containsKey)) {
            try {
                transactions.handle(records, invoker);
                return List.of();
            } catch (RecordFailure.Defect | RecordFailure.OutageElsewhere e) { // One message can cause either.
                records.forEach(record -> results.put(record, Result.PENDING));
            }
        }
        return handleOneByOne(records, invoker, limit);
    }

    private List<ConsumerRecord<byte[], byte[]>> handleOneByOne(
            List<ConsumerRecord<byte[], byte[]>> records, Invoker invoker, BatchLimit limit) {
        var waiting = new HashSet<RecordKey>();
        var defects = new ArrayList<RecordFailure.Defect>();
        for (var record : records) {
            var key = RecordKey.of(record);
            // Spring's error handlers count attempts only for the first failure, so postpone further failed records.
            if (!defects.isEmpty() && results.get(record) == Result.FAILED) {
                waiting.add(key);
            }
            if (waiting.contains(key) || results.get(record) == Result.DONE) {
                continue;
            }
            if (!limit.allowsTransaction(!defects.isEmpty())
                    && records.subList(records.indexOf(record), records.size()).stream()
                            .allMatch(invoker::mayDefer)) {
                break;
            }
            try {
                transactions.handle(List.of(record), invoker);
                results.put(record, Result.DONE);
            } catch (RecordFailure.Outage e) {
                if (defects.isEmpty()) {
                    throw e;
                }
                break;
            } catch (RecordFailure.Defect e) {
                defects.add(e);
                results.put(record, Result.FAILED);
                waiting.add(key);
            }
        }
        var unfinished = records.stream()
                .filter(record -> results.get(record) != Result.DONE)
                .toList();
        if (!defects.isEmpty()) {
            throw RecordFailure.Defect.ofBatch(defects, unfinished);
        }
        return unfinished;
    }

    /// Probes the database, and ends its outage if it responds. Returns whether it did.
    boolean recover() {
        var context = transactions.context();
        if (context.probe().databaseIsDown(group())) {
            return false;
        }
        context.outages().up();
        return true;
    }

    private enum Result {
        /// The record's batch has failed, and the record has not yet been tried alone.
        PENDING,
        DONE,
        FAILED
    }
}
