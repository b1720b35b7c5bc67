package io.highwater.listeners.internal.handle;

import io.highwater.listeners.internal.decode.Delivery;
import io.highwater.listeners.internal.queue.RecordKey;
import io.highwater.listeners.internal.queue.TurnHandler;
import io.highwater.listeners.internal.retry.RecordFailure;
import io.highwater.listeners.internal.transaction.SharedTransaction;
import io.highwater.outbox.LogText;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.CannotCreateTransactionException;

/// One turn of a [BatchingReceiver]. What it does not commit is left to turns of their own, which classify and retry a
/// message's failure.
///
/// Thread-safety: the worker's thread.
public record ReceiverBatch(TransactionalHandler handler, BatchingReceiver receiver, InboxCheck check) {

    private static final Logger LOG = LoggerFactory.getLogger(ReceiverBatch.class);
    private static final String SUBJECT = "a batch of messages";

    /// Returns whether any record has taken effect.
    ///
    /// @throws RecordFailure if the database is down
    public boolean handle(TurnHandler.Work work) {
        work.left().addAll(work.records()); // They count as left until the commit is certain.
        try {
            var deliveries = decode(work.records());
            var candidates = deliveries.stream().map(ReceiverBatch::messageOf).filter(receiver::mayShare);
            var taken = candidates.count() < 2 ? List.<Delivery>of() : commit(deliveries);
            taken.forEach(delivery -> work.left().remove(delivery.record()));
            return !taken.isEmpty();
        } catch (CannotCreateTransactionException e) { // The next turn would wait as long for a connection.
            throw handler.explain(e);
        } catch (Exception | StackOverflowError | OutOfMemoryError | AssertionError e) {
            LOG.info(
                    "a batch of the group {} has failed, so each message is handled alone: {}",
                    handler.group(),
                    LogText.of(e));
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
        } catch (RuntimeException | StackOverflowError _) { // Its own turn makes it a dead letter.
            return Optional.empty();
        }
    }

    /// The inbox comes last, because only then is it known which messages are taken. Every other transaction begins
    /// with it, so to wait there for a partition's other owner could deadlock.
    private List<Delivery> commit(List<Delivery> deliveries) {
        var taken = new ArrayList<Delivery>();
        var context = handler.context();
        check.prepare(deliveries);
        context.transactions().execute(handler.group(), SUBJECT, status -> {
            taken.addAll(take(deliveries));
            context.transactions().stopWaitingForLocks();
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
            var work = workOf(delivery, batch);
            if (work.isPresent() && !leftKeys.contains(key)) {
                handler.callInBatch(delivery, _ -> work.get().run(), transaction);
                taken.add(delivery);
            } else {
                leftKeys.add(key);
            }
        }
        return taken;
    }

    /// This has no span, because a message that is left gets one in its own turn.
    private Optional<Runnable> workOf(Delivery delivery, BatchingReceiver.Batch batch) {
        var work = new AtomicReference<@Nullable Runnable>();
        handler.context().transactions().beginHandler(TransactionalHandler.subjectOf(delivery));
        handler.withCurrent(delivery, () -> batch.take(messageOf(delivery)).ifPresent(work::set));
        return Optional.ofNullable(work.get());
    }

    private static BatchingReceiver.Message messageOf(Delivery delivery) {
        return new BatchingReceiver.Message(delivery.payload(), delivery.envelope());
    }

    /// The records of a turn have one tenant.
    private static RecordKey keyOf(ConsumerRecord<?, ?> record) {
        return RecordKey.of(record, "");
    }
}
