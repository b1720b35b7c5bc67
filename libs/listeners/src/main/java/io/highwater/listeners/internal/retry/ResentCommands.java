package io.highwater.listeners.internal.retry;

import io.highwater.kafka.deadletter.DeadLetterTopics;
import io.highwater.kafka.deadletter.FailedCommands;
import io.highwater.kafka.internal.Scan;
import io.highwater.listeners.internal.client.DeadLetterClients;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Recognizes a saga's resend of a command that is a dead letter already. Its Kafka client is opened when a command
/// first fails, which in most applications is never.
///
/// Thread-safety: any thread.
public final class ResentCommands implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ResentCommands.class);

    /// A worker waits meanwhile. The next call continues where this one has ended.
    private static final Duration SCAN_TIMEOUT = Duration.ofSeconds(5);

    private final Map<String, Object> connection;
    private final Map<String, FailedCommands> byTopic = new HashMap<>();
    private @Nullable DeadLetterClients clients;

    /// @param connection the addresses and credentials of the cluster that has the dead letters
    public ResentCommands(Map<String, Object> connection) {
        this.connection = connection;
    }

    /// Returns false in doubt, because a second dead letter does less harm than none.
    synchronized boolean hasLetter(String group, ConsumerRecord<byte[], byte[]> failed) {
        try {
            return byTopic.computeIfAbsent(failed.topic() + DeadLetterTopics.SUFFIX, FailedCommands::new)
                    .hasLetter(group, failed, this::scan);
        } catch (KafkaException e) {
            LOG.debug("could not look for an earlier dead letter of {}", RecordFailure.position(failed), e);
            return false;
        }
    }

    private Scan scan() {
        if (clients == null) {
            clients = new DeadLetterClients(connection);
        }
        return new Scan(clients.scan().consumer(), SCAN_TIMEOUT);
    }

    @Override
    public synchronized void close() {
        if (clients != null) {
            clients.close();
            clients = null;
        }
    }
}
