package io.highwater.relay.run;

import io.debezium.embedded.Connect;
import io.debezium.engine.DebeziumEngine;
import io.debezium.engine.DebeziumEngine.RecordCommitter;
import io.debezium.engine.RecordChangeEvent;
import io.debezium.engine.format.ChangeEventFormat;
import io.highwater.relay.backfill.BackfillListener;
import io.highwater.relay.backfill.GapDetector;
import io.highwater.relay.forwarding.Forwarder;
import io.highwater.relay.forwarding.ForwardingFailedException;
import io.highwater.relay.forwarding.ForwardingListener;
import io.highwater.relay.lease.OwnershipCheck;
import io.highwater.relay.lease.SlotLease;
import io.highwater.relay.offset.OffsetFile;
import io.highwater.relay.offset.OffsetResolver;
import io.highwater.relay.quarantine.KafkaHeldRows;
import io.highwater.relay.source.DeliveryGuarantee;
import io.highwater.relay.source.RelaySettings;
import io.highwater.relay.source.Source;
import io.highwater.relay.source.SourceNotReadyException;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A single run of a Debezium engine, with its {@link KafkaSink} and its {@link GapDetector}.
public final class EngineRun {
    private static final Logger LOG = LoggerFactory.getLogger(EngineRun.class);
    private static final Duration BETWEEN_CLOSE_ATTEMPTS = Duration.ofMillis(200);

    /// How long a stop waits for the acknowledgements of the batch in flight.
    private static final Duration LAST_BATCH = Duration.ofSeconds(5);

    /// The error of PostgreSQL before version 18 for a change that was written while the publication did not exist.
    private static final Pattern NO_PUBLICATION = Pattern.compile("publication \".*\" does not exist");

    private final Source source;
    private final KafkaSink sink;
    private final KafkaHeldRows held;
    private final GapDetector gapDetector;
    private final Forwarder forwarder;
    private final DebeziumEngine<RecordChangeEvent<SourceRecord>> engine;
    private final AtomicReference<@Nullable String> error = new AtomicReference<>();
    /// Makes a stop wait for the batch in flight. The engine itself would interrupt the batch, and the next run
    /// would repeat it.
    private final Semaphore turn = new Semaphore(1, true);

    private volatile boolean over;

    /// Opens a run. The sink is opened first, because it fences the previous relay and fetches that relay's offset.
    ///
    /// @param lastFailure why the previous run ended
    /// @param onPolling runs when the engine has connected
    public static <L extends ForwardingListener & BackfillListener> EngineRun open(
            Source source,
            RelaySettings settings,
            SlotLease lease,
            OwnershipCheck ownership,
            L listener,
            String lastFailure,
            Runnable onPolling)
            throws SQLException, SourceNotReadyException {
        var sink = KafkaSink.open(source, settings, lease.owner(), ownership, listener);
        try {
            var held = KafkaHeldRows.open(source.name(), settings, listener, lease::renew);
            var stored = OffsetResolver.of(source, OffsetFile.of(source, settings));
            var canDrain = !NO_PUBLICATION.matcher(lastFailure).find();
            var gapDetector = GapDetector.open(source, settings, lease, listener, stored, canDrain);
            return new EngineRun(source, settings, sink, held, gapDetector, onPolling);
        } catch (SQLException | SourceNotReadyException | RuntimeException failed) {
            sink.close();
            throw failed;
        }
    }

    private EngineRun(
            Source source,
            RelaySettings settings,
            KafkaSink sink,
            KafkaHeldRows held,
            GapDetector gapDetector,
            Runnable onPolling) {
        this.source = source;
        this.sink = sink;
        this.held = held;
        this.gapDetector = gapDetector;
        this.forwarder = sink.forwarder().apply(gapDetector.router(held::wasHeld), held);
        this.engine = DebeziumEngine.create(ChangeEventFormat.of(Connect.class))
                .using(EngineProperties.of(source, settings, gapDetector.table(), gapDetector.snapshotQuery()))
                .using(EngineRun.class.getClassLoader())
                .using(new DebeziumEngine.ConnectorCallback() {
                    @Override
                    public void pollingStarted() {
                        onPolling.run();
                    }
                })
                .using((success, message, failure) -> error.set(describe(success, message, failure)))
                .notifying(this::forward)
                .build();
    }

    /// Returns the effective delivery guarantee, which is never `AUTO`.
    public DeliveryGuarantee delivery() {
        return sink.delivery();
    }

    private void forward(
            List<RecordChangeEvent<SourceRecord>> events, RecordCommitter<RecordChangeEvent<SourceRecord>> committer)
            throws InterruptedException {
        turn.acquire();
        try {
            gapDetector.admit(events.stream().map(RecordChangeEvent::record).toList());
            forwarder.handleBatch(events, committer);
            gapDetector.sent(!held.isEmpty());
        } finally {
            turn.release();
        }
    }

    /// Describes the root cause, because the outer messages are generic. Stops at a forwarder's failure, which also
    /// names the row or topic.
    private static @Nullable String describe(boolean success, @Nullable String message, @Nullable Throwable failure) {
        if (success) {
            return null;
        }
        if (failure == null) {
            return message;
        }
        var root = failure;
        while (root.getCause() != null && !(root instanceof ForwardingFailedException)) {
            root = root.getCause();
        }
        return root instanceof ForwardingFailedException
                ? root.getMessage()
                : "%s: %s".formatted(root.getClass().getSimpleName(), root.getMessage());
    }

    /// Runs the engine until it ends. Returns the error, or `ended` if it was stopped.
    public String run() {
        try {
            engine.run();
        } finally {
            over = true;
            sink.close();
            gapDetector.close();
            held.close();
        }
        var reason = error.get();
        return reason == null ? "ended" : reason;
    }

    /// Stops the engine, from another thread than the one in {@link #run}. Blocks until the engine accepts the
    /// request, because an engine that is starting or already stopping rejects `close`.
    public void stop() {
        try {
            var _ = turn.tryAcquire(LAST_BATCH.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        forwarder.stop();
        while (!over) {
            try {
                engine.close();
                return;
            } catch (IllegalStateException refused) {
                LOG.atDebug()
                        .addKeyValue("source", source.name())
                        .addKeyValue("error", refused.getMessage())
                        .log("the engine cannot be closed just now");
            } catch (IOException failed) {
                LOG.atWarn()
                        .addKeyValue("source", source.name())
                        .addKeyValue("error", failed)
                        .log("{}: the engine did not close cleanly: {}", source.name(), failed.toString());
                return;
            }
            try {
                Thread.sleep(BETWEEN_CLOSE_ATTEMPTS);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }
}
