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

/// Connect delivers to a sink at least once. The name of a file follows from its order, so a repeat changes nothing.
public final class ShippedOrdersTask extends SinkTask {
    private static final long RETRY_MS = 5_000;

    private final ObjectMapper json = new ObjectMapper();
    private Path directory = Path.of("");

    @Override
    public void start(Map<String, String> settings) {
        directory = Path.of(settings.getOrDefault(ShippedOrdersConnector.DIRECTORY, ""));
    }

    /// Returns when the files are on disk, so the worker may commit any offset that it has passed here.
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
            // Parsed, so that no text of a record becomes part of a path.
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

    @SuppressWarnings("FutureReturnValueIgnored") // the worker waits for it before it commits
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
