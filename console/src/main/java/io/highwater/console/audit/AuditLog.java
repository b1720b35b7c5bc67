package io.highwater.console.audit;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.console.access.Operator;
import io.highwater.console.kafka.Clients;
import io.highwater.console.kafka.Topics;
import io.highwater.console.kafka.record.Message;
import io.highwater.console.kafka.record.Records;
import io.highwater.console.kafka.record.Start;
import io.highwater.console.reading.ProblemException;
import io.highwater.console.reading.Readings;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Writes every action to the log and to the topic `console_audit`: once before it begins, and again with its outcome.
@Component
public final class AuditLog {
    private static final Logger LOG = LoggerFactory.getLogger(AuditLog.class);
    private static final String TOPIC = "console_audit";
    private static final int ATTEMPTS = 20;

    /// The wait for the audit topic is short, because the action may be the one that restores the cluster.
    private static final long WAIT_FOR_TOPIC_MS = 2_000;

    private static final Executor LATER =
            CompletableFuture.delayedExecutor(10, TimeUnit.SECONDS, Thread::startVirtualThread);

    private final Clients clients;
    private final Topics topics;
    private final Records records;
    private final Readings readings;

    /// The audit entry of one action.
    ///
    /// @param outcome `STARTED`, then `DONE`, `REFUSED`, `FAILED` or `UNKNOWN`
    /// @param detail why the action did not succeed, or empty
    public record Entry(
            String id, Instant at, String who, String action, String reason, String outcome, String detail) {
        /// Whether the action has no outcome: it is still running, or the console stopped during it.
        public boolean isOpen() {
            return outcome.equals("STARTED");
        }

        Entry ended(String how, String why) {
            return new Entry(id, at, who, action, reason, how, why);
        }
    }

    AuditLog(Clients clients, Topics topics, Records records, Readings readings) {
        this.clients = clients;
        this.topics = topics;
        this.records = records;
        this.readings = readings;
    }

    /// Records the action, runs the work and records the outcome. Exceptions from the work are rethrown.
    public <T> T call(Operator operator, String action, Reason reason, Supplier<T> work) {
        var entry = new Entry(
                UUID.randomUUID().toString(), Instant.now(), operator.name(), action, reason.text(), "STARTED", "");
        write(entry)
                .completeOnTimeout(false, WAIT_FOR_TOPIC_MS, TimeUnit.MILLISECONDS)
                .join();
        Entry end = entry.ended("UNKNOWN", "The console failed. Its log has the cause.");
        try {
            T result = work.get();
            end = entry.ended("DONE", "");
            return result;
        } catch (ProblemException e) {
            end = entry.ended(outcome(e), String.valueOf(e.getMessage()));
            throw e;
        } finally {
            readings.forget();
            var _ = write(end);
        }
    }

    /// Works like [#call], for work without a result.
    public void run(Operator operator, String action, Reason reason, Runnable work) {
        call(operator, action, reason, () -> {
            work.run();
            return action;
        });
    }

    /// Returns the latest entries, newest first. Tolerates late and duplicate records, which an outage can cause.
    public List<Entry> latest() {
        return records.read(topics.partitionsOf(List.of(TOPIC)), Start.END).messages().stream()
                .map(AuditLog::entry)
                .collect(Collectors.toMap(Entry::id, entry -> entry, (one, other) -> one.isOpen() ? other : one))
                .values()
                .stream()
                .sorted(Comparator.comparing(Entry::at).reversed())
                .toList();
    }

    private static String outcome(ProblemException problem) {
        if (problem.isUnknownResult()) {
            return "UNKNOWN";
        }
        return problem.status().is4xxClientError() ? "REFUSED" : "FAILED";
    }

    /// Logs the entry, then publishes it asynchronously. The result is whether the first attempt succeeded.
    private CompletableFuture<Boolean> write(Entry entry) {
        var note = new TreeMap<>(Map.of(
                "id", entry.id,
                "operator", entry.who,
                "reason", entry.reason,
                "outcome", entry.outcome,
                "detail", entry.detail));
        var line = LOG.atInfo();
        for (var field : note.entrySet()) {
            line = line.addKeyValue(field.getKey(), field.getValue());
        }
        line.log("{}, by {} ({}): {} {}", entry.action, entry.who, entry.reason, entry.outcome, entry.detail);
        note.put("action", entry.action);
        var record = new ProducerRecord<>(
                TOPIC,
                0,
                entry.at.toEpochMilli(),
                entry.who.getBytes(UTF_8),
                JsonMapper.shared().writeValueAsBytes(note));
        return CompletableFuture.supplyAsync(() -> publish(record, 1), Thread::startVirtualThread);
    }

    private boolean publish(ProducerRecord<byte[], byte[]> record, int attempt) {
        try {
            clients.createAuditTopic(TOPIC);
            clients.producer(producer -> producer.send(record).get());
            return true;
        } catch (ProblemException e) {
            if (attempt < ATTEMPTS) {
                LATER.execute(() -> publish(record, attempt + 1));
            } else {
                LOG.atWarn()
                        .addKeyValue("error", e.getMessage())
                        .log(
                                "an audit entry could not be written to {}, and is in this log only: {}",
                                TOPIC,
                                e.getMessage());
            }
            return false;
        }
    }

    /// Parses an audit record. A record without an id and an outcome represents a completed action.
    private static Entry entry(Message message) {
        String who = message.key().text();
        try {
            JsonNode note = JsonMapper.shared().readTree(message.payload().text());
            return new Entry(
                    note.path("id").asString(message.place()),
                    message.at(),
                    who,
                    note.path("action").asString(""),
                    note.path("reason").asString(""),
                    note.path("outcome").asString("DONE"),
                    note.path("detail").asString(""));
        } catch (JacksonException _) {
            return new Entry(
                    message.place(), message.at(), who, "Unreadable record " + message.place(), "", "UNKNOWN", "");
        }
    }
}
