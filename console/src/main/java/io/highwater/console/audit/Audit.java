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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Writes every action to the log and to the topic `console_audit`.
@Component
public final class Audit {
    private static final Logger LOG = LoggerFactory.getLogger(Audit.class);
    private static final String TOPIC = "console_audit";
    private static final int ATTEMPTS = 20;
    private static final Executor LATER =
            CompletableFuture.delayedExecutor(10, TimeUnit.SECONDS, Thread::startVirtualThread);

    private final Clients clients;
    private final Topics topics;
    private final Records records;
    private final Readings readings;

    /// One action.
    public record Entry(Instant at, String who, String action, String reason) {}

    Audit(Clients clients, Topics topics, Records records, Readings readings) {
        this.clients = clients;
        this.topics = topics;
        this.records = records;
        this.readings = readings;
    }

    /// Does not wait for the cluster: the action may be the one that brings it back.
    public void record(Operator operator, String action, Reason reason) {
        LOG.atInfo()
                .addKeyValue("operator", operator.name())
                .addKeyValue("reason", reason.text())
                .log("{}", action);
        readings.forget();
        byte[] value = JsonMapper.shared()
                .writeValueAsBytes(Map.of("operator", operator.name(), "action", action, "reason", reason.text()));
        var record = new ProducerRecord<>(
                TOPIC, 0, System.currentTimeMillis(), operator.name().getBytes(UTF_8), value);
        Thread.startVirtualThread(() -> publish(record, 1));
    }

    /// Newest first. After an outage the topic may have an entry late, or twice.
    public List<Entry> latest() {
        return records.read(topics.partitionsOf(List.of(TOPIC)), Start.END).messages().stream()
                .map(Audit::entry)
                .distinct()
                .sorted(Comparator.comparing(Entry::at).reversed())
                .toList();
    }

    private void publish(ProducerRecord<byte[], byte[]> record, int attempt) {
        try {
            clients.createAuditTopic(TOPIC);
            clients.producer(producer -> producer.send(record).get());
        } catch (ProblemException e) {
            if (attempt < ATTEMPTS) {
                LATER.execute(() -> publish(record, attempt + 1));
            } else {
                LOG.atWarn()
                        .addKeyValue("error", e.getMessage())
                        .log("an action is in this log only, not in {}", TOPIC);
            }
        }
    }

    private static Entry entry(Message message) {
        try {
            JsonNode note = JsonMapper.shared().readTree(message.payload().text());
            return new Entry(
                    message.at(),
                    message.key().text(),
                    note.path("action").asString(""),
                    note.path("reason").asString(""));
        } catch (JacksonException _) {
            return new Entry(message.at(), message.key().text(), "Unreadable record " + message.place(), "");
        }
    }
}
