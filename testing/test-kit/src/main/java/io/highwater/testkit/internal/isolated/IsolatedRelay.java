package io.highwater.testkit.internal.isolated;

import io.highwater.relay.source.RelaySettings;
import io.highwater.relay.source.SourceDatabase;
import io.highwater.relay.source.SourceStatus;
import io.highwater.relay.supervision.Relays;
import io.highwater.testkit.internal.bridge.RunningRelay;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

/// Runs the relay's [Relays] without its Spring application, with one source and a dedicated replication slot.
final class IsolatedRelay implements RunningRelay {
    private static final Logger LOG = LoggerFactory.getLogger(IsolatedRelay.class);

    private final String id = UUID.randomUUID().toString().substring(0, 8);
    private final String source = "test" + id;
    private final String slot = OutboxTable.SLOT_PREFIX + id;
    private final Map<TopicPartition, Long> nextOffsets = new HashMap<>();
    private final Set<String> relayedIds = new HashSet<>();
    private final Set<String> acknowledgedIds = ConcurrentHashMap.newKeySet();
    private final OutboxTable outbox;
    private final KitClients clients;
    private final RelaySettings settings;
    private final Relays relays;

    /// Starts the relay, which takes ownership of `outbox` and closes it.
    IsolatedRelay(OutboxTable outbox, KitClients clients, Path folder) {
        this.outbox = outbox;
        this.clients = clients;
        try {
            settings = settings(folder);
            new SourceDatabase(settings.enabledSources().getFirst())
                    .waitReason()
                    .ifPresent(waitReason -> {
                        throw new IllegalStateException("The relay cannot start: " + waitReason);
                    });
            outbox.dropUnusedSlots();
        } catch (RuntimeException failed) {
            outbox.close();
            throw failed;
        }
        relays = new Relays(settings, new SimpleMeterRegistry(), acknowledgedIds::add);
        relays.start();
    }

    private RelaySettings settings(Path folder) {
        var values = new HashMap<String, String>();
        values.put("relay.bootstrap-servers", clients.bootstrapServers());
        values.put("relay.data-directory", folder.toString());
        // The isolated Kafka clients are numbered from 1 like the application's, so their JMX names would collide.
        values.put("relay.producer.metric.reporters", "");
        values.put("relay.sources.%s.slot".formatted(source), slot);
        outbox.sourceSettings().forEach((key, value) -> values.put("relay.sources." + source + "." + key, value));
        return new Binder(new MapConfigurationPropertySource(values)).bindOrCreate("relay", RelaySettings.class);
    }

    @Override
    public boolean isStreaming() {
        return sourceStatus().isStreaming();
    }

    @Override
    public synchronized int pendingRows() {
        var pending = outbox.topicsById();
        pending.keySet().removeAll(relayedIds);
        if (!pending.isEmpty()) {
            Set.copyOf(pending.values()).forEach(topic -> noteIds(topic, "ce_id"));
            noteIds(settings.quarantineTopic(), "hw_column_id");
            noteRemovedIds(pending);
            pending.keySet().removeAll(relayedIds);
        }
        return pending.size();
    }

    private void noteIds(String topic, String header) {
        clients.readOn(topic, nextOffsets)
                .forEach(record -> relayedIds.add(record.headers().getOrDefault(header, "")));
    }

    /// Counts an acknowledged but missing record as relayed, unless an open transaction still hides it. Compaction
    /// can remove a record before the kit has read it.
    private void noteRemovedIds(Map<String, String> topicsById) {
        var missing = topicsById.keySet().stream()
                .filter(row -> acknowledgedIds.contains(row) && !relayedIds.contains(row))
                .collect(Collectors.groupingBy(topicsById::get));
        missing.forEach((topic, rows) -> {
            if (!clients.hasOpenTransaction(topic)) {
                relayedIds.addAll(rows);
            }
        });
    }

    @Override
    public String status() {
        var status = sourceStatus();
        var rows = "%s rows sent, %s quarantined".formatted(status.sent(), status.quarantined());
        return Stream.of(status.state(), status.detail(), status.waiting(), rows)
                .filter(Objects::nonNull)
                .collect(Collectors.joining("; "));
    }

    private SourceStatus sourceStatus() {
        return relays.status(source).orElseThrow();
    }

    @Override
    public synchronized void close() {
        relays.stop();
        try (outbox) {
            outbox.release(slot);
            outbox.dropUnusedSlots();
        } catch (IllegalStateException failed) {
            // Expected at JVM exit, when the test database stops concurrently.
            LOG.atInfo()
                    .addKeyValue("slot", slot)
                    .addKeyValue("error", failed)
                    .log("the slot {} was not dropped: {}", slot, failed.toString());
        }
    }
}
