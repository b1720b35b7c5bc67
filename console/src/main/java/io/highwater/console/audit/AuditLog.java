package io.highwater.console.audit;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.console.kafka.Clients;
import io.highwater.console.kafka.Topics;
import io.highwater.console.kafka.record.Records;
import io.highwater.console.kafka.record.Start;
import io.highwater.console.reading.ProblemException;
import io.highwater.console.reading.Readings;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.util.StringUtils;
import tools.jackson.databind.json.JsonMapper;

/// Writes every action to the log and to the topic `console_audit`: once before it begins, and again with its outcome.
@Component
public final class AuditLog {
    private static final Logger LOG = LoggerFactory.getLogger(AuditLog.class);
    private static final String TOPIC = "console_audit";
    private static final int ATTEMPTS = 20;
    /// Keeps a record within what the console reads of a value.
    private static final int MAX_TEXT_CHARS = 500;

    /// The wait for the audit topic is short, because the action may be the one that restores the cluster.
    private static final long WAIT_FOR_TOPIC_MS = 2_000;

    private static final Executor LATER =
            CompletableFuture.delayedExecutor(10, TimeUnit.SECONDS, Thread::startVirtualThread);

    private final Clients clients;
    private final Topics topics;
    private final Records records;
    private final Readings readings;
    private final Submissions submissions = new Submissions();

    /// A page of entries, newest first.
    ///
    /// @param older the offset before which the next page begins; 0 on the last page
    public record Page(List<AuditEntry> entries, long older) {}

    AuditLog(Clients clients, Topics topics, Records records, Readings readings) {
        this.clients = clients;
        this.topics = topics;
        this.records = records;
        this.readings = readings;
    }

    /// Records the action, runs the work and records the outcome. Exceptions from the work are rethrown, and a
    /// [ProblemException] with a 4xx status means that nothing has changed.
    ///
    /// A form that is sent again has the same entry. If it has succeeded, it gets that result without more work.
    public <T> T call(Submission form, String action, Reason reason, Supplier<T> work) {
        var entry = new AuditEntry(
                form.id().toString(),
                Instant.now(),
                form.operator().name(),
                StringUtils.truncate(action, MAX_TEXT_CHARS),
                reason.text(),
                "STARTED",
                "");
        return submissions.once(form, () -> record(entry, work));
    }

    /// Works like [#call], for work without a result.
    public void run(Submission form, String action, Reason reason, Runnable work) {
        call(form, action, reason, () -> {
            work.run();
            return action;
        });
    }

    /// Returns the actions whose last record is on the page before an offset. An action has several records, in
    /// any order, so the neighbouring pages are read too.
    public Page before(long offset) {
        var topic = topics.partitionsOf(List.of(TOPIC)).stream().limit(1).toList();
        var page = records.read(topic, new Start.Before(offset));
        if (page.unread() > 0) {
            throw ProblemException.unavailable("The audit could not be read in time.");
        }
        var entries = entriesOf(page);
        entriesOf(records.read(topic, new Start.Before(page.firstOffset())))
                .forEach((id, older) -> entries.computeIfPresent(id, (_, entry) -> entry.or(older)));
        if (offset != Long.MAX_VALUE) {
            entries.keySet()
                    .removeAll(
                            entriesOf(records.read(topic, new Start.At(offset))).keySet());
        }
        return new Page(
                entries.values().stream()
                        .sorted(Comparator.comparing(AuditEntry::at).reversed())
                        .toList(),
                page.isFull() ? page.firstOffset() : 0);
    }

    private static Map<String, AuditEntry> entriesOf(Records.Page page) {
        return page.messages().stream()
                .map(AuditEntry::of)
                .collect(Collectors.toMap(AuditEntry::id, entry -> entry, AuditEntry::or, HashMap::new));
    }

    private <T> T record(AuditEntry entry, Supplier<T> work) {
        write(entry)
                .completeOnTimeout(false, WAIT_FOR_TOPIC_MS, TimeUnit.MILLISECONDS)
                .join();
        AuditEntry end = entry.ended("UNKNOWN", "The console failed. Its log has the cause.");
        try {
            T result = work.get();
            end = entry.ended("DONE", "");
            return result;
        } catch (ProblemException e) {
            end = entry.ended(outcome(e), StringUtils.truncate(String.valueOf(e.getMessage()), MAX_TEXT_CHARS));
            throw e;
        } finally {
            readings.forget();
            var _ = write(end);
        }
    }

    private static String outcome(ProblemException problem) {
        if (problem.isUnknownResult()) {
            return "UNKNOWN";
        }
        return problem.status().is4xxClientError() ? "REFUSED" : "FAILED";
    }

    /// Logs the entry, then publishes it asynchronously. The result is whether the first attempt succeeded.
    private CompletableFuture<Boolean> write(AuditEntry entry) {
        var note = new TreeMap<>(Map.of(
                "id", entry.id(),
                "operator", entry.who(),
                "reason", entry.reason(),
                "outcome", entry.outcome(),
                "detail", entry.detail()));
        var line = LOG.atInfo();
        for (var field : note.entrySet()) {
            line = line.addKeyValue(field.getKey(), field.getValue());
        }
        line.log("{}, by {} ({}): {} {}", entry.action(), entry.who(), entry.reason(), entry.outcome(), entry.detail());
        note.put("action", entry.action());
        var record = new ProducerRecord<>(
                TOPIC,
                0,
                entry.at().toEpochMilli(),
                entry.who().getBytes(UTF_8),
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
}
