package io.highwater.listeners.internal.handle;

import io.highwater.listeners.internal.decode.Delivery;
import io.highwater.listeners.internal.queue.RecordKey;
import io.highwater.listeners.internal.queue.TurnHandler;
import io.highwater.listeners.internal.transaction.SharedTransaction;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One turn of a [BatchingReceiver]. It never fails: what it does not commit is left to turns of their own, which
/// classify and retry a failure.
///
/// Thread-safety: the worker's thread.
public record ReceiverBatch(TransactionalHandler handler, BatchingReceiver receiver, InboxCheck check) {

    private static final Logger LOG = LoggerFactory.getLogger(ReceiverBatch.class);
    private static final String SUBJECT = "a batch of messages";

    /// Returns whether any record has taken effect.
    public boolean handle(TurnHandler.Work work) {
        work.left().addAll(work.records()); // They count as left until the commit is certain.
        try {
            var taken = commit(decode(work.records()));
            taken.forEach(delivery -> work.left().remove(delivery.record()));
            return !taken.isEmpty();
        } catch (Exception | StackOverflowError | AssertionError e) { // Kotlin throws checked exceptions undeclared.
            LOG.debug(
                    "a batch of the group {} has failed, so each message gets its own transaction", handler.group(), e);
            return false;
        }
    }

    /// Leaves out the records that cannot be decoded, and the later ones of their keys.
    private List<Delivery> decode(List<ConsumerRecord<byte[], byte[]>> records) {
        var deliveries = new ArrayList<Delivery>();
        var leftKeys = new HashSet<RecordKey>();
        for (var record : records) {
            if (!leftKeys.contains(keyOf(record))) {
                decode(record).ifPresentOrElse(deliveries::add, () -> leftKeys.add(keyOf(record)));
            }
        }
        return deliveries;
    }

    private Optional<Delivery> decode(ConsumerRecord<byte[], byte[]> record) {
        try {
            return SagaCommands.withdrawnBy(record).isPresent()
                    ? Optional.empty()
                    : handler.decoder().decode(record);
        } catch (RuntimeException _) { // Its own turn makes it a dead letter.
            return Optional.empty();
        }
    }

    /// The inbox comes last, because only then is it known which messages are taken.
    private List<Delivery> commit(List<Delivery> deliveries) {
        var taken = new ArrayList<Delivery>();
        var context = handler.context();
        check.prepare(deliveries);
        context.transactions().execute(handler.group(), SUBJECT, status -> {
            taken.addAll(take(deliveries));
            if (check.admit(taken).open.size() < taken.size()) {
                status.setRollbackOnly();
                taken.clear();
            }
        });
        context.outages().up();
        return taken;
    }

    private List<Delivery> take(List<Delivery> deliveries) {
        var batch =
                receiver.begin(deliveries.stream().map(ReceiverBatch::messageOf).toList());
        var taken = new ArrayList<Delivery>();
        var leftKeys = new HashSet<RecordKey>();
        var transaction = SharedTransaction.begin();
        for (var delivery : deliveries) {
            var key = keyOf(delivery.record());
            var work = batch.take(messageOf(delivery));
            if (work.isPresent() && !leftKeys.contains(key)) {
                handler.callInBatch(delivery, _ -> work.get().run(), transaction);
                taken.add(delivery);
            } else {
                leftKeys.add(key);
            }
        }
        return taken;
    }

    private static BatchingReceiver.Message messageOf(Delivery delivery) {
        return new BatchingReceiver.Message(delivery.payload(), delivery.envelope());
    }

    /// The records of a turn have one tenant.
    private static RecordKey keyOf(ConsumerRecord<?, ?> record) {
        return RecordKey.of(record, "");
    }
}
