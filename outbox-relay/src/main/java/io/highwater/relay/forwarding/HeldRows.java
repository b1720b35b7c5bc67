package io.highwater.relay.forwarding;

import io.highwater.router.internal.OutboxRow;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.kafka.clients.producer.ProducerRecord;

/// The rows of one source that wait in the quarantine topic because their own topic is missing or forbidden.
///
/// A topic is *blocked* from its first such row until all of them are released. Meanwhile its later rows are held
/// too, which keeps their order.
///
/// Thread-safety: none; owned by the engine's thread.
public interface HeldRows {
    /// Whether rows can be held at all, which needs access to the quarantine's topics.
    boolean isAvailable();

    boolean isBlocked(String topic);

    /// Blocks the topic, or changes the reason why it is blocked.
    void block(String topic, QuarantineCause.Reason reason);

    /// Returns the quarantine record that holds a row of a blocked topic. Records must be sent in the order of the
    /// calls.
    Hold hold(OutboxRow row);

    /// Passes `sender` the held rows of the topics that may work again, oldest first, and unblocks those topics.
    ///
    /// @throws ForwardingFailedException if the cluster fails
    void release(Sender sender) throws InterruptedException;

    /// A quarantine record, with the cause that it states.
    record Hold(QuarantineCause cause, ProducerRecord<byte[], byte[]> record) {}

    /// A held row.
    ///
    /// @param receipt creates the record which says that this row and the earlier ones of its topic are released
    record Row(Map<String, String> columns, Supplier<ProducerRecord<byte[], byte[]>> receipt) {}

    /// Sends released rows.
    @FunctionalInterface
    interface Sender {
        /// Sends the rows of one topic with the last one's receipt, or blocks the topic again.
        void send(List<Row> rows) throws InterruptedException;
    }
}
