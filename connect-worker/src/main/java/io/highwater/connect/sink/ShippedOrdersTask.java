package io.highwater.connect.sink;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;

/// Writes one file per shipped order. The file is named after the order, so a redelivered record changes nothing.
public final class ShippedOrdersTask extends SinkTask {
    private static final long RETRY_MS = 5_000;

    private final ObjectMapper json = new ObjectMapper();
    private Path directory = Path.of("");

    @Override
    public void start(Map<String, String> settings) {
        directory = Path.of(settings.getOrDefault(ShippedOrdersConnector.DIRECTORY, ""));
    }

    /// Returns only once the files are synced to disk, so the worker may commit the offsets of these records.
    @Override
    public void put(Collection<SinkRecord> records) {
        for (SinkRecord record : records) {
            var type = record.headers().lastWithName("ce_type");
            if (type != null && "OrderShipped.v1".equals(type.value())) {
                store(record);
            }
        }
    }

    private void store(SinkRecord record) {
        String payload = String.valueOf(record.value());
        try {
            JsonNode order = json.readTree(payload);
            // Both fields are parsed, so that no raw string from a record becomes part of a path.
            var day = LocalDate.ofInstant(Instant.parse(order.path("shippedAt").asText()), ZoneOffset.UTC);
            var id = UUID.fromString(order.path("orderId").asText());
            write(directory.resolve(day.toString()), id + ".json", payload);
        } catch (JsonProcessingException | DateTimeException | IllegalArgumentException e) {
            refuse(record, new DataException("not a shipped order: it needs orderId and shippedAt", e));
        } catch (IOException e) {
            context.timeout(RETRY_MS);
            throw new RetriableException("cannot write to " + directory, e);
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the worker awaits the future before it commits
    private void refuse(SinkRecord record, DataException cause) {
        if (context.errantRecordReporter() == null) {
            throw cause;
        }
        context.errantRecordReporter().report(record, cause);
    }

    private void write(Path folder, String name, String payload) throws IOException {
        if (Files.notExists(folder)) {
            Files.createDirectories(folder);
            force(directory);
        }
        if (!Files.exists(folder.resolve(name))) {
            Path unfinished = Files.writeString(directory.resolve("." + UUID.randomUUID()), payload + "\n");
            force(unfinished);
            Files.move(unfinished, folder.resolve(name), StandardCopyOption.ATOMIC_MOVE);
        }
        force(folder);
    }

    private static void force(Path path) throws IOException {
        try (var channel = FileChannel.open(path)) {
            channel.force(true);
        }
    }

    @Override
    public void stop() {}

    @Override
    public String version() {
        return ShippedOrdersConnector.VERSION;
    }
}
