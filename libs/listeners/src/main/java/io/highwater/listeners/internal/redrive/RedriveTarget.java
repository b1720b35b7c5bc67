package io.highwater.listeners.internal.redrive;

import io.highwater.kafka.deadletter.RedriveResult;
import java.util.Collection;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/// The listener that reads one partition for one group in this instance.
interface RedriveTarget {

    /// Guards the order of these records' keys while the caller looks for later records in their topic. Returns empty
    /// if the listener cannot take records now.
    Optional<Admission> admit(Collection<ConsumerRecord<byte[], byte[]>> records) throws InterruptedException;

    /// The time in which no record of the admitted keys is handled unnoticed.
    interface Admission extends AutoCloseable {

        /// Hands over a record. The result is cancelled if the redrive must begin again, and fails with a
        /// [RedriveRefusedException] if it cannot work.
        CompletableFuture<RedriveResult.Outcome> deliver(ConsumerRecord<byte[], byte[]> record);

        @Override
        void close();
    }
}
