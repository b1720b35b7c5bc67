package io.highwater.relay.quarantine;

import io.highwater.relay.forwarding.ForwardingFailedException;
import io.highwater.relay.forwarding.ForwardingListener;
import io.highwater.relay.forwarding.HeldRows;
import io.highwater.relay.forwarding.QuarantineCause;
import io.highwater.relay.forwarding.QuarantineCause.Reason;
import io.highwater.relay.forwarding.QuarantineRecords;
import io.highwater.relay.source.KafkaClients;
import io.highwater.relay.source.RelaySettings;
import io.highwater.router.internal.OutboxRow;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InterruptException;

/// Tracks the blocked topics of one engine run. All that outlasts the run is in the [HeldRowReader]'s topics, so a
/// restarted relay or a standby continues there.
///
/// Thread-safety: opened on the source's loop, then owned by the engine's thread.
public final class KafkaHeldRows implements HeldRows, AutoCloseable {
    private static final Duration BETWEEN_CHECKS = Duration.ofSeconds(1);

    /// Only a write shows whether a write is allowed, and each denied one leaves an aborted receipt behind.
    private static final Duration BETWEEN_DENIED_WRITES = Duration.ofSeconds(10);

    /// The first page has one row, because the topic may still be forbidden.
    private static final int PAGE_ROWS = 1024;

    private final String source;
    private final RelaySettings settings;
    private final QuarantineRecords records;
    private final ForwardingListener listener;
    private final HeldRowReader reader;
    private final Map<String, Blocked> blocked = new HashMap<>();
    private boolean available = true;
    private long lastNumber;
    private long nextCheckNs = System.nanoTime();

    private static final class Blocked {
        private Reason reason;

        /// No held row of the topic that is still open lies before this offset of the quarantine.
        private long fromOffset;

        private long nextWriteNs = System.nanoTime();
        private boolean isReleasing;

        Blocked(Reason reason, long fromOffset) {
            this.reason = reason;
            this.fromOffset = fromOffset;
        }
    }

    private KafkaHeldRows(String source, RelaySettings settings, ForwardingListener listener) {
        this.source = source;
        this.settings = settings;
        this.listener = listener;
        this.records = new QuarantineRecords(settings.quarantineTopic(), source);
        this.reader = new HeldRowReader(source, settings);
    }

    /// Reads which rows the source holds. The source's previous producer must be fenced or closed.
    ///
    /// @throws KafkaException if the cluster does not respond
    public static KafkaHeldRows open(String source, RelaySettings settings, ForwardingListener listener) {
        var rows = new KafkaHeldRows(source, settings, listener);
        try {
            var _ = rows.reader.readResolutions();
            rows.findBlocked(0);
        } catch (ExecutionException | KafkaException failed) {
            if (!(failed instanceof AuthorizationException || failed.getCause() instanceof AuthorizationException)) {
                throw new KafkaException(KafkaClients.complaint(settings, failed), failed);
            }
            rows.available = false;
        } catch (InterruptedException stopped) {
            throw new InterruptException(stopped);
        } finally {
            rows.reader.close();
        }
        return rows;
    }

    private void findBlocked(long fromOffset) throws ExecutionException, InterruptedException {
        var found = new HashMap<String, Blocked>();
        reader.read(fromOffset, open -> {
            found.computeIfAbsent(open.topic(), _ -> new Blocked(open.reason(), open.offset()));
            return true;
        });
        blocked.keySet().retainAll(found.keySet());
        found.forEach(blocked::putIfAbsent);
        lastNumber = Math.max(lastNumber, reader.highestNumber());
        report();
    }

    @Override
    public boolean isAvailable() {
        return available;
    }

    @Override
    public boolean isBlocked(String topic) {
        var state = blocked.get(topic);
        return state != null && !state.isReleasing;
    }

    @Override
    public void block(String topic, Reason reason) {
        var state = blocked.computeIfAbsent(topic, _ -> new Blocked(reason, reader.knownEnd()));
        state.reason = reason;
        state.isReleasing = false;
        if (reason == Reason.FORBIDDEN_TOPIC) {
            state.nextWriteNs = System.nanoTime() + BETWEEN_DENIED_WRITES.toNanos();
        }
        report();
    }

    @Override
    public Hold hold(OutboxRow row) {
        var reason = Objects.requireNonNull(blocked.get(row.topic()), "not blocked").reason;
        var cause = new QuarantineCause(reason, problem(row.topic(), reason), row.columns());
        lastNumber++;
        return new Hold(cause, records.held(cause, lastNumber));
    }

    @Override
    public void release(Sender sender) throws InterruptedException {
        if (blocked.isEmpty() || System.nanoTime() - nextCheckNs < 0) {
            return;
        }
        try {
            if (reader.readResolutions()) { // An operator may have discarded a topic's last row.
                findBlocked(blocked.values().stream()
                        .mapToLong(state -> state.fromOffset)
                        .min()
                        .orElseThrow());
            }
            for (var topic : reader.describable(List.copyOf(blocked.keySet()))) {
                release(topic, sender);
            }
        } catch (ExecutionException | KafkaException failed) {
            throw new ForwardingFailedException(
                    "the held rows cannot be released: " + KafkaClients.complaint(settings, failed), failed);
        }
        nextCheckNs = System.nanoTime() + BETWEEN_CHECKS.toNanos();
        if (blocked.isEmpty()) {
            reader.close();
        }
    }

    private void release(String topic, Sender sender) throws ExecutionException, InterruptedException {
        var state = Objects.requireNonNull(blocked.get(topic));
        state.isReleasing = System.nanoTime() - state.nextWriteNs >= 0;
        for (var pageRows = 1; state.isReleasing; pageRows = PAGE_ROWS) {
            var page = reader.page(topic, state.fromOffset, pageRows);
            if (page.isEmpty()) {
                blocked.remove(topic);
                report();
                return;
            }
            sender.send(page.stream().map(this::toRow).toList());
            state.fromOffset = state.isReleasing
                    ? page.getLast().offset() + 1
                    : page.getFirst().offset();
        }
    }

    private Row toRow(HeldRowReader.Open open) {
        return new Row(
                QuarantineRecords.columns(open.record()),
                () -> new Receipt(source, open.topic(), open.number()).toRecord(settings.decisionsTopic()));
    }

    private void report() {
        var problems = new TreeMap<String, String>();
        blocked.forEach((topic, state) -> problems.put(topic, problem(topic, state.reason)));
        listener.holds(problems);
    }

    private static String problem(String topic, Reason reason) {
        return reason == Reason.FORBIDDEN_TOPIC
                ? "the relay may not write to topic " + topic
                : "topic %s does not exist".formatted(topic);
    }

    @Override
    public void close() {
        reader.close();
    }
}
