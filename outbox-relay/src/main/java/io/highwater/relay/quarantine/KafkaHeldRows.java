package io.highwater.relay.quarantine;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.relay.forwarding.ForwardingFailedException;
import io.highwater.relay.forwarding.ForwardingListener;
import io.highwater.relay.forwarding.HeldRows;
import io.highwater.relay.forwarding.QuarantineCause;
import io.highwater.relay.forwarding.QuarantineCause.Reason;
import io.highwater.relay.forwarding.QuarantineRecords;
import io.highwater.relay.source.FlagFile;
import io.highwater.relay.source.KafkaClients;
import io.highwater.relay.source.RelaySettings;
import io.highwater.router.internal.OutboxRow;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InterruptException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Tracks the blocked topics of one engine run. All that outlasts the run is in the [HeldRowReader]'s topics, so a
/// restarted relay or a standby continues there.
///
/// Thread-safety: opened on the source's loop, then owned by the engine's thread.
public final class KafkaHeldRows implements HeldRows, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(KafkaHeldRows.class);
    private static final Duration BETWEEN_CHECKS = Duration.ofSeconds(1);

    /// Only a write shows whether a write is allowed, and each denied one leaves an aborted receipt behind.
    private static final Duration BETWEEN_DENIED_WRITES = Duration.ofSeconds(5);

    /// The first page has one row, because the topic may still be forbidden.
    private static final int PAGE_ROWS = 1024;

    private final String source;
    private final RelaySettings settings;
    private final QuarantineRecords records;
    private final ForwardingListener listener;
    private final BooleanSupplier hasLease;
    private final HeldRowReader reader;

    /// Tells a run that may not read the quarantine whether sending could overtake held rows.
    private final FlagFile holding;

    private final Map<String, Blocked> blocked = new HashMap<>();

    /// The sorted hashes of the rows that were held when the run began; eight bytes for each of millions.
    private long[] heldAtStart = new long[0];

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

    private KafkaHeldRows(
            String source, RelaySettings settings, ForwardingListener listener, BooleanSupplier hasLease) {
        this.source = source;
        this.settings = settings;
        this.listener = listener;
        this.hasLease = hasLease;
        this.holding = FlagFile.of(settings, source, "holding");
        this.records = new QuarantineRecords(settings.quarantineTopic(), source);
        this.reader = new HeldRowReader(source, settings);
    }

    /// Reads which rows the source holds. The source's previous producer must be fenced or closed.
    ///
    /// @throws KafkaException if the cluster does not respond, or if rows are held and may not be read
    public static KafkaHeldRows open(
            String source, RelaySettings settings, ForwardingListener listener, BooleanSupplier hasLease) {
        var rows = new KafkaHeldRows(source, settings, listener, hasLease);
        try {
            var _ = rows.reader.catchUp();
            var ids = LongStream.builder();
            rows.findBlocked(0, open -> ids.add(hash(open.topic(), open.id())));
            rows.heldAtStart = ids.build().sorted().toArray();
        } catch (ExecutionException | KafkaException failed) {
            var why = "topics %s and %s cannot be read: %s"
                    .formatted(
                            settings.quarantineTopic(),
                            settings.decisionsTopic(),
                            KafkaClients.complaint(settings, failed));
            var isDenied =
                    failed instanceof AuthorizationException || failed.getCause() instanceof AuthorizationException;
            if (!isDenied || rows.holding.isSet()) {
                throw new KafkaException(why, failed);
            }
            LOG.atWarn()
                    .addKeyValue("source", source)
                    .log("{}: a missing topic will hold up all rows, because {}", source, why);
            rows.available = false;
        } catch (InterruptedException stopped) {
            throw new InterruptException(stopped);
        } finally {
            rows.reader.close();
        }
        return rows;
    }

    /// Includes the topic, because rows of two topics may share an id.
    private static long hash(String topic, String id) {
        return UUID.nameUUIDFromBytes((topic + " " + id).getBytes(UTF_8)).getMostSignificantBits();
    }

    /// Whether the row was held when the run began, so that a backfill must not hold or send it again.
    public boolean wasHeld(OutboxRow row) {
        return heldAtStart.length > 0 && Arrays.binarySearch(heldAtStart, hash(row.topic(), row.id())) >= 0;
    }

    /// Whether no topic is blocked.
    public boolean isEmpty() {
        return blocked.isEmpty();
    }

    private void findBlocked(long fromOffset, Consumer<HeldRowReader.Open> onRow)
            throws ExecutionException, InterruptedException {
        var found = new HashMap<String, Blocked>();
        reader.read(fromOffset, open -> {
            found.computeIfAbsent(open.topic(), _ -> new Blocked(open.reason(), open.offset()));
            onRow.accept(open);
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
            if (reader.catchUp()) { // An operator may have discarded a topic's last row.
                findBlocked(
                        blocked.values().stream()
                                .mapToLong(state -> state.fromOffset)
                                .min()
                                .orElseThrow(),
                        _ -> {});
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
        if (state.isReleasing && reader.startOffset() > state.fromOffset) {
            LOG.atError()
                    .addKeyValue("source", source)
                    .addKeyValue("topic", topic)
                    .log(
                            "{}: held rows of topic {} may have expired from {}; a resnapshot sends them",
                            source,
                            topic,
                            settings.quarantineTopic());
        }
        for (var pageRows = 1; state.isReleasing; pageRows = PAGE_ROWS) {
            if (!hasLease.getAsBoolean()) {
                throw new ForwardingFailedException("the database has ended the lease");
            }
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
                () -> new Receipt(source, open.topic(), open.number()).toRecord(settings.quarantineTopic()));
    }

    private void report() {
        var problems = new TreeMap<String, String>();
        blocked.forEach((topic, state) -> problems.put(topic, problem(topic, state.reason)));
        holding.set(!blocked.isEmpty());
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
