package io.highwater.relay.quarantine;

import io.highwater.relay.forwarding.OutboxEventRouter;
import io.highwater.relay.forwarding.QuarantineCause;
import io.highwater.relay.forwarding.QuarantineRecords;
import io.highwater.relay.forwarding.RoutingResult;
import io.highwater.relay.source.KafkaClients;
import io.highwater.relay.source.RelaySettings;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InterruptException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.stereotype.Component;

/// Lists the quarantine's unresolved rows, and executes operators' decisions about them.
///
/// Thread-safety: any thread; a lock serializes the requests.
@Component
public class QuarantineService implements SmartLifecycle {
    private static final Logger LOG = LoggerFactory.getLogger(QuarantineService.class);
    private static final long TURN_WITHIN_SECONDS = 10;

    private final RelaySettings settings;
    private final ReentrantLock turn = new ReentrantLock(true);

    private @Nullable QuarantineTopics topics;
    private volatile OptionalLong count = OptionalLong.empty();
    private volatile List<String> awaitedTopics = List.of();
    private volatile @Nullable String unreadable;
    private volatile @Nullable Thread watcher;

    /// The result of a request. Each `why` is one sentence.
    public sealed interface Result {
        /// @param count the number of all unresolved rows
        /// @param rows the oldest of them
        record Listing(long count, List<QuarantinedRow> rows) implements Result {}

        record Decided(Decision decision) implements Result {}

        record NoSuchRow(String why) implements Result {}

        /// The request was rejected, and nothing was changed.
        record Impossible(String why) implements Result {}

        /// The cluster failed. A decision may have been executed partly or completely.
        record Unavailable(String why) implements Result {}
    }

    QuarantineService(RelaySettings settings, MeterRegistry meters) {
        this.settings = settings;
        Gauge.builder(
                        "highwater.relay.quarantine.open",
                        () -> count.stream().asDoubleStream().findAny().orElse(Double.NaN))
                .description("Quarantined rows of all relays that were neither redriven nor discarded")
                .register(meters);
    }

    /// Returns the number of unresolved rows at the last successful poll, or empty before the first. Polls run
    /// every `highwater.relay.lag-interval`. Does not block.
    public OptionalLong count() {
        return count;
    }

    /// Returns the topics for which rows were held at the last successful poll. Does not block.
    public List<String> awaitedTopics() {
        return awaitedTopics;
    }

    /// Returns the last poll's error as one sentence, or empty if it succeeded. Does not block.
    public Optional<String> problem() {
        return Optional.ofNullable(unreadable);
    }

    /// Reads the oldest unresolved rows. After a failed poll it fails fast, and leaves the retry to the watcher
    /// thread.
    public Result list(int limit) {
        return problem().<Result>map(Result.Unavailable::new).orElseGet(() -> look(limit));
    }

    private Result look(int limit) {
        return inTurn((_, open) -> new Result.Listing(open.count(), open.oldest(limit)));
    }

    /// Redrives or discards an unresolved row, and records the operator and the reason.
    public Result decide(String id, Decision.Action action, String reason, String operator) {
        return inTurn((topics, open) -> {
            var entry = open.find(id).orElse(null);
            if (entry == null) {
                return open.wasDecided(id)
                        ? new Result.Impossible("Row %s was already redriven or discarded.".formatted(id))
                        : new Result.NoSuchRow("There is no such row among the oldest rows of the quarantine.");
            }
            var decision = Decision.about(entry.row(), action, reason, operator, Instant.now());
            if (action == Decision.Action.REDRIVE) {
                return redrive(topics, entry, decision);
            }
            topics.write(List.of(), decision);
            return decided(decision);
        });
    }

    private static Result redrive(QuarantineTopics topics, OpenRows.Entry entry, Decision decision)
            throws ExecutionException, InterruptedException {
        if (entry.heldAs().isPresent()) {
            return new Result.Impossible(
                    "The row needs no redrive: the relay of source %s sends it, in its order, once topic %s works."
                            .formatted(entry.row().source(), entry.row().topic()));
        }
        var columns = topics.recordOf(entry).flatMap(QuarantineRecords::wholeColumns);
        if (columns.isEmpty()) {
            return neverSendable("the quarantine holds only a part of it");
        }
        var mapping = OutboxEventRouter.route(columns.get());
        if (!(mapping instanceof RoutingResult.Forward(var _, var record))) {
            return neverSendable(((RoutingResult.Refuse) mapping).refusal().detail());
        }
        if (topics.describe(record.topic()).isEmpty()) {
            return new Result.Impossible("Topic %s does not exist: create it first.".formatted(record.topic()));
        }
        try {
            topics.write(List.of(record), decision);
            return decided(decision);
        } catch (ExecutionException failed) {
            var cause = failed.getCause();
            if (cause == null || QuarantineCause.reasonOf(cause).isEmpty()) {
                throw failed;
            }
            return new Result.Impossible(
                    "Topic %s still refuses the row: %s".formatted(record.topic(), cause.getMessage()));
        }
    }

    private static Result neverSendable(String why) {
        return new Result.Impossible(
                "The row cannot be sent (%s): write a corrected row to the outbox, and discard this one."
                        .formatted(why));
    }

    private static Result decided(Decision decision) {
        LOG.atInfo()
                .addKeyValue("id", decision.id())
                .addKeyValue("action", decision.action())
                .addKeyValue("operator", decision.operator())
                .log(
                        "the quarantined row {} is settled by {}: {}",
                        decision.id(),
                        decision.operator(),
                        decision.action());
        return new Result.Decided(decision);
    }

    private interface Request {
        Result answer(QuarantineTopics topics, OpenRows open) throws ExecutionException, InterruptedException;
    }

    private Result inTurn(Request request) {
        try {
            if (!turn.tryLock(TURN_WITHIN_SECONDS, TimeUnit.SECONDS)) {
                return new Result.Unavailable("The quarantine is still being read; try again.");
            }
            try {
                return answer(request);
            } finally {
                turn.unlock();
            }
        } catch (InterruptedException | InterruptException _) {
            Thread.currentThread().interrupt();
            return new Result.Unavailable("The relay is stopping.");
        }
    }

    private Result answer(Request request) throws InterruptedException {
        var isRead = false;
        try {
            if (topics == null) {
                topics = new QuarantineTopics(settings);
            }
            var open = topics.openRows();
            isRead = true;
            unreadable = null;
            var answer = request.answer(topics, open);
            awaitedTopics = open.awaitedTopics();
            count = OptionalLong.of(open.count());
            return answer;
        } catch (InterruptException stopped) {
            throw stopped;
        } catch (ExecutionException | KafkaException failed) {
            var why = KafkaClients.complaint(settings, failed);
            if (isRead) {
                return new Result.Unavailable("The decision may not have been carried out: " + why);
            }
            var problem =
                    "Topics %1$s and %1$s_decisions cannot be read: %2$s".formatted(settings.quarantineTopic(), why);
            unreadable = problem;
            return new Result.Unavailable(problem);
        }
    }

    @Override
    public void start() {
        watcher = Thread.ofPlatform().daemon().name("quarantine-watch").start(this::watch);
    }

    private void watch() {
        try {
            while (true) {
                var _ = look(0);
                Thread.sleep(settings.lagInterval());
            }
        } catch (InterruptedException _) {
            closeTopics();
            Thread.currentThread().interrupt();
        }
    }

    private void closeTopics() {
        turn.lock();
        try {
            if (topics != null) {
                topics.close();
                topics = null;
            }
        } finally {
            turn.unlock();
        }
    }

    @Override
    public void stop() {
        var running = watcher;
        watcher = null;
        if (running != null) {
            running.interrupt();
        }
    }

    @Override
    public boolean isRunning() {
        return watcher != null;
    }
}
