package io.highwater.relay.supervision;

import io.highwater.relay.backfill.BackfillListener;
import io.highwater.relay.continuity.StartMode;
import io.highwater.relay.forwarding.ForwardingListener;
import io.highwater.relay.forwarding.QuarantineCause;
import io.highwater.relay.source.BlockedComponent;
import io.highwater.relay.source.Source;
import io.highwater.relay.source.WaitReason;
import io.highwater.router.internal.OutboxRow;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Counts the rows of one source over all of its engines, for the endpoint and the metrics. Written by the engine's
/// thread, read by any.
final class SourceMetrics implements ForwardingListener, BackfillListener {
    private static final Logger LOG = LoggerFactory.getLogger(SourceMetrics.class);

    private static final int MOST_NAMED_TOPICS = 5;

    private final Source source;
    private final Clock clock;
    private final MeterRegistry meters;
    private final RowSpans spans;
    private final Consumer<String> onSent;
    private final Counter sentRows;
    private final Counter slotBackfills;
    private final Counter backfills;
    private final Counter catalogChecks;
    private final Timer delivery;
    private final AtomicLong quarantinedRows = new AtomicLong();
    private volatile @Nullable Instant oldestPending;
    private volatile @Nullable Instant lastSentAt;
    private volatile @Nullable WaitReason waiting;
    private volatile @Nullable WaitReason holding;
    private volatile Set<String> heldTopics = Set.of();
    private volatile @Nullable Instant completeUpTo;

    SourceMetrics(Source source, Clock clock, MeterRegistry meters, RowSpans spans, Consumer<String> onSent) {
        this.source = source;
        this.clock = clock;
        this.meters = meters;
        this.spans = spans;
        this.onSent = onSent;
        this.sentRows = Counter.builder("highwater.relay.sent")
                .description("Outbox rows that the broker has acknowledged, repeats included")
                .tag("source", source.name())
                .register(meters);
        this.slotBackfills = Counter.builder("highwater.relay.slot.heals")
                .description("Lost replication slots that caused a backfill from the table")
                .tag("source", source.name())
                .register(meters);
        this.backfills = Counter.builder("highwater.relay.heals")
                .description("Possible gaps in the stream, of any cause, that caused a backfill from the table")
                .tag("source", source.name())
                .register(meters);
        this.catalogChecks = Counter.builder("highwater.relay.catalog.checks")
                .description("Queries that check the publication, one before each batch")
                .tag("source", source.name())
                .register(meters);
        this.delivery = Timer.builder("highwater.relay.delivery")
                .description("From the writing of a row to its acknowledgement by the broker")
                .tag("source", source.name())
                .register(meters);
    }

    @Override
    public void checksCatalog() {
        catalogChecks.increment();
    }

    @Override
    public void sent(OutboxRow row) {
        sent(row.created());
        spans.sent(row, clock.instant());
        onSent.accept(row.id());
    }

    @Override
    public void sent(Instant created) {
        var now = clock.instant();
        sentRows.increment();
        delivery.record(Duration.between(created, now));
        lastSentAt = now;
    }

    @Override
    public void quarantined(QuarantineCause.Reason reason) {
        quarantinedRows.incrementAndGet();
        Counter.builder("highwater.relay.quarantined")
                .description("Outbox rows that could not be sent and were quarantined")
                .tag("source", source.name())
                .tag("reason", reason.name())
                .register(meters)
                .increment();
    }

    @Override
    public void pending(Instant oldest) {
        oldestPending = oldest;
    }

    @Override
    public void settled() {
        oldestPending = null;
    }

    @Override
    public void waits(String reason) {
        if (waiting == null) {
            LOG.atWarn()
                    .addKeyValue("source", source.name())
                    .addKeyValue("error", reason)
                    .log("{}: delivery is blocked: {}", source.name(), reason);
        }
        waiting = new WaitReason(BlockedComponent.BROKER, reason);
    }

    @Override
    public void holds(SortedMap<String, String> problems) {
        problems.forEach((topic, problem) -> {
            if (!heldTopics.contains(topic)) {
                LOG.atWarn()
                        .addKeyValue("source", source.name())
                        .addKeyValue("topic", topic)
                        .log("{}: {}; its rows are held in the quarantine until that changes", source.name(), problem);
            }
        });
        heldTopics.stream()
                .filter(topic -> !problems.containsKey(topic))
                .forEach(topic -> LOG.atInfo()
                        .addKeyValue("source", source.name())
                        .addKeyValue("topic", topic)
                        .log("{}: no rows are held for topic {} any more", source.name(), topic));
        heldTopics = Set.copyOf(problems.keySet());
        holding = problems.isEmpty()
                ? null
                : new WaitReason(
                        BlockedComponent.TOPIC,
                        problems.values().stream().limit(MOST_NAMED_TOPICS).collect(Collectors.joining("; ")),
                        problems.firstKey());
    }

    @Override
    public void resumes() {
        if (waiting != null) {
            LOG.atInfo().addKeyValue("source", source.name()).log("{}: delivery resumed", source.name());
            waiting = null;
        }
    }

    /// Resets the state of the batch in flight, which ended with its engine.
    void engineEnded() {
        oldestPending = null;
        waiting = null;
    }

    @Override
    public void backfillStarted(StartMode.Gap gap) {
        backfills.increment();
        if (gap == StartMode.Gap.SLOT_GONE) {
            slotBackfills.increment();
        }
        LOG.atWarn()
                .addKeyValue("source", source.name())
                .addKeyValue("slot", source.slot())
                .log("{}: {}; the rows that may be missing are read from the table", source.name(), gap.text());
    }

    long backfills() {
        return (long) backfills.count();
    }

    @Override
    public void completeUpTo(Instant time) {
        completeUpTo = time;
    }

    @Nullable
    Instant completeUpTo() {
        return completeUpTo;
    }

    long sent() {
        return (long) sentRows.count();
    }

    long quarantined() {
        return quarantinedRows.get();
    }

    @Nullable
    Instant lastSentAt() {
        return lastSentAt;
    }

    @Nullable
    WaitReason waiting() {
        var forBroker = waiting;
        return forBroker == null ? holding : forBroker;
    }

    /// Returns when the oldest row of the batch in flight was written.
    @Nullable
    Instant oldestPending() {
        return oldestPending;
    }
}
