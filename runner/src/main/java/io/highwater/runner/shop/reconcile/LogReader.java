package io.highwater.runner.shop.reconcile;

import io.highwater.contracts.Topics;
import io.highwater.kafka.internal.Backlog;
import io.highwater.kafka.internal.ClusterProbe;
import io.highwater.kafka.internal.Scan;
import io.highwater.ledger.LedgerHeaders;
import io.highwater.ledger.LedgerJson;
import io.highwater.ledger.LoggedMessage;
import io.highwater.runner.PlatformException;
import io.highwater.runner.shop.ShopServices;
import io.highwater.runner.shop.reconcile.rules.LogRecord;
import io.highwater.runner.shop.reconcile.rules.Movement;
import io.highwater.runner.shop.reconcile.rules.Setting;
import io.highwater.runner.shop.reconcile.rules.Subject;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;

/// Reads the shop's topics from their start offsets to their current end offsets.
///
/// @param cluster the Kafka client properties
record LogReader(Map<String, Object> cluster, ProgressLines progress) {
    private static final List<String> TOPICS = List.of(
            Topics.ORDERS_EVENTS,
            Topics.ORDER_COMMANDS,
            Topics.INVENTORY_COMMANDS,
            Topics.PAYMENT_COMMANDS,
            Topics.SAGA_REPLIES,
            Topics.INVENTORY_EVENTS,
            Topics.PAYMENT_EVENTS);

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /// The fetch size per broker. The client's default of 50 MiB does not fit the runner's heap.
    private static final int FETCH_BYTES = 2 << 20;

    void readInto(EvidenceFile file) throws InterruptedException {
        var complaint =
                new ClusterProbe(String.valueOf(cluster.get("bootstrap.servers")), cluster).connectionComplaint();
        if (complaint.isPresent()) {
            throw new PlatformException(complaint.get());
        }
        var settings = new HashMap<>(cluster);
        settings.putAll(Scan.SETTINGS);
        settings.put("fetch.max.bytes", FETCH_BYTES);
        try (var admin = Admin.create(cluster);
                var groups = new Backlog(admin, cluster);
                var consumer =
                        new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            var ofSagas = groups.positions(ShopServices.SAGA);
            var ofInventory = groups.positions(ShopServices.INVENTORY);
            var skipped = new TreeMap<String, Long>();
            read(new Scan(consumer, TIMEOUT), record -> {
                try {
                    add(record, isRead(record, ofSagas), isRead(record, ofInventory), file);
                } catch (IllegalArgumentException | DateTimeException | JacksonException _) {
                    skipped.merge(record.topic(), 1L, Long::sum);
                }
            });
            skipped.forEach((topic, count) -> progress.note(
                    "%s records of %s are left out: they lack the headers or fields of the shop's messages."
                            .formatted(count, topic)));
        } catch (ExecutionException | KafkaException e) {
            throw new PlatformException("the log cannot be read: " + e.getMessage(), e);
        }
    }

    private void read(Scan scan, Consumer<ConsumerRecord<byte[], byte[]>> visitor) {
        var left = scan.wholeOf(TOPICS);
        progress.begin("records read, of at most "
                + left.values().stream()
                        .mapToLong(range -> range.end() - range.start())
                        .sum());
        var shortened = new HashMap<>(left);
        shortened.values().removeIf(range -> range.start() == 0);
        var firstTimes = new LongSummaryStatistics();
        while (!left.isEmpty()) {
            var before = left;
            left = scan.read(before, record -> {
                if (shortened.remove(new TopicPartition(record.topic(), record.partition())) != null) {
                    firstTimes.accept(record.timestamp());
                }
                visitor.accept(record);
                progress.advance();
                return true;
            });
            if (left.equals(before)) {
                throw new PlatformException("the log cannot be read: no answer for " + left.keySet());
            }
        }
        if (firstTimes.getCount() > 0 || !shortened.isEmpty()) {
            var before = firstTimes.getCount() > 0 ? " from before " + Instant.ofEpochMilli(firstTimes.getMax()) : "";
            progress.note("The log has deleted records%s. Orders of that time are compared between the services only."
                    .formatted(before));
        }
    }

    private static boolean isRead(ConsumerRecord<?, ?> record, Map<TopicPartition, Long> positions) {
        return record.offset() < positions.getOrDefault(new TopicPartition(record.topic(), record.partition()), 0L);
    }

    private static void add(
            ConsumerRecord<byte[], byte[]> record, boolean readBySagas, boolean readByInventory, EvidenceFile file) {
        if (!record.topic().equals(Topics.INVENTORY_EVENTS) && !record.topic().equals(Topics.PAYMENT_EVENTS)) {
            file.add(orderOf(record), new LogRecord(messageOf(record), readBySagas, readByInventory));
        } else if (!header(record, LedgerHeaders.SET_AT).isEmpty()) {
            addSetting(record, file);
        } else {
            previousSetAt(record).ifPresent(at -> file.add(orderOf(record), new Movement(text(record.key()), at)));
        }
    }

    private static Subject orderOf(ConsumerRecord<?, ?> record) {
        return new Subject(
                Subject.Kind.ORDER,
                UUID.fromString(header(record, "ce_correlationid")).toString());
    }

    private static Optional<Instant> previousSetAt(ConsumerRecord<?, ?> record) {
        return Optional.of(header(record, LedgerHeaders.PREVIOUS_SET_AT))
                .filter(text -> !text.isEmpty())
                .map(Instant::parse);
    }

    private static LoggedMessage messageOf(ConsumerRecord<byte[], byte[]> record) {
        return new LoggedMessage(
                UUID.fromString(header(record, "ce_id")),
                header(record, "ce_type"),
                header(record, "ce_causationid"),
                Instant.parse(header(record, "ce_time")),
                text(record.value()));
    }

    private static void addSetting(ConsumerRecord<byte[], byte[]> record, EvidenceFile file) {
        var event = LedgerJson.MAPPER.readTree(text(record.value()));
        var isLimit = record.topic().equals(Topics.PAYMENT_EVENTS);
        var value = isLimit
                ? event.required("limitCents").longValue()
                : event.required("onHand").longValue() + Long.parseLong(header(record, LedgerHeaders.SHIPPED));
        file.add(
                new Subject(isLimit ? Subject.Kind.CUSTOMER : Subject.Kind.ITEM, text(record.key())),
                new Setting(
                        UUID.fromString(header(record, "ce_id")),
                        record.partition(),
                        Instant.parse(header(record, LedgerHeaders.SET_AT)),
                        previousSetAt(record),
                        value));
    }

    private static String header(ConsumerRecord<?, ?> record, String name) {
        var header = record.headers().lastHeader(name);
        return header == null ? "" : text(header.value());
    }

    private static String text(byte @Nullable [] bytes) {
        return bytes == null ? "" : new String(bytes, StandardCharsets.UTF_8);
    }
}
