package io.highwater.listeners.internal.poll;

import io.highwater.listeners.internal.handle.BatchingReceiver;
import io.highwater.listeners.internal.handle.InboxCheck;
import io.highwater.listeners.internal.handle.Invoker;
import io.highwater.listeners.internal.handle.ReceiverBatch;
import io.highwater.listeners.internal.handle.TransactionalHandler;
import io.highwater.listeners.internal.position.PassedOffsets;
import io.highwater.listeners.internal.queue.TurnHandler;
import io.highwater.listeners.internal.readmodel.ReadModel;
import io.highwater.listeners.internal.retry.RecordFailure;
import io.highwater.listeners.internal.retry.ServerUnavailableException;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.StreamSupport;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.kafka.support.KafkaUtils;

/// The application's code for one [TypedContainer], with the transactions around it.
///
/// @param name the method or class, for dead letters
/// @param code equal for containers that treat each record alike, and so can share a group's partitions
/// @param concurrentKeys the number of workers of each consumer
/// @param readModel empty if the listener has no reset handler
public record TypedListener(
        String name,
        TransactionalHandler handler,
        Invoker.Factory invokers,
        Object code,
        int concurrentKeys,
        Optional<ReadModel> readModel) {
    private static final Logger LOG = LoggerFactory.getLogger(TypedListener.class);

    /// Notes the commands that a poll withdraws, which may still be waiting for their turn.
    void noteWithdrawals(ConsumerRecords<byte[], byte[]> fetched) {
        fetched.forEach(record -> handler.context().commands().fetched(handler.group(), record));
    }

    /// Assigns the ids of a poll with one request to the cluster, where the workers would need one for each record.
    void assignIds(ConsumerRecords<byte[], byte[]> fetched) {
        try {
            handler.decoder()
                    .assignIds(
                            StreamSupport.stream(fetched.spliterator(), false).toList());
        } catch (ServerUnavailableException e) {
            LOG.debug("the ids of a poll are left to the workers", e);
        }
    }

    boolean takesBatches(Consumer<?, ?> consumer) {
        return code instanceof BatchingReceiver || handler.takesBatches(invokers.create(consumer, 1));
    }

    /// Returns the work for a consumer's workers. Must be called on that consumer's thread.
    TurnHandler openFor(Consumer<?, ?> consumer, PassedOffsets passed) {
        var group = KafkaUtils.getConsumerGroupId();
        var setup = invokers.workerSetup();
        return new TurnHandler() {
            @Override
            public void enterThread() {
                KafkaUtils.setConsumerGroupId(group);
                setup.run();
            }

            @Override
            public void leaveThread() {
                KafkaUtils.clearConsumerGroupId();
            }

            @Override
            public boolean handle(Work work) {
                if (code instanceof BatchingReceiver receiver && work.records().size() > 1) {
                    return new ReceiverBatch(handler, receiver, checkOf(work)).handle(work);
                }
                return handler.handle(work.records(), invokers.create(consumer, work.attempt()), checkOf(work));
            }

            @Override
            public boolean asTenantOf(Work work, BooleanSupplier turn) {
                return handler.context().tenants().handle(work.records().getFirst(), turn);
            }

            @Override
            public RecordFailure explain(Work work, RuntimeException thrown) {
                return checkOf(work).noted(handler.explain(thrown));
            }

            private InboxCheck checkOf(Work work) {
                return new InboxCheck(handler.group(), handler.context(), work, passed, readModel);
            }
        };
    }
}
