package io.highwater.connect.sink;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.sink.ErrantRecordReporter;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTaskContext;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ShippedOrdersTaskTest {
    private static final String ID = UUID.randomUUID().toString();
    private static final String SHIPPED =
            "{\"orderId\": \"%s\", \"shippedAt\": \"2026-03-01T23:59:59Z\"}".formatted(ID);

    private final List<SinkRecord> deadLetters = new ArrayList<>();
    private final ShippedOrdersTask task = new ShippedOrdersTask();

    @TempDir
    Path directory;

    @BeforeEach
    void start() {
        ErrantRecordReporter reporter = (record, _) -> {
            deadLetters.add(record);
            return completedFuture(null);
        };
        task.initialize((SinkTaskContext) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {SinkTaskContext.class}, (_, _, _) -> reporter));
        task.start(Map.of("directory", directory.toString()));
    }

    private void put(String type, String payload) {
        var record = new SinkRecord("orders_events", 0, null, "alice", null, payload, 0);
        record.headers().addString("ce_type", type);
        task.put(List.of(record));
    }

    @Test
    void anOrderThatIsDeliveredTwiceIsOneFile() throws IOException {
        put("OrderPlaced.v1", "{}");
        put("OrderShipped.v1", SHIPPED);
        put("OrderShipped.v1", SHIPPED);

        try (var files = Files.walk(directory)) {
            assertThat(files.filter(Files::isRegularFile))
                    .containsExactly(directory.resolve("2026-03-01/" + ID + ".json"))
                    .allSatisfy(file -> assertThat(file).hasContent(SHIPPED));
        }
    }

    @Test
    void whatIsNoOrderIsADeadLetter() {
        Stream.of(null, "", "{", "[]", SHIPPED.replace(ID, "../up"))
                .forEach(payload -> put("OrderShipped.v1", payload));

        assertThat(deadLetters).hasSize(5);
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void aFolderThatCannotBeWrittenIsWaitedFor() throws IOException {
        Files.createFile(directory.resolve("2026-03-01"));

        assertThatThrownBy(() -> put("OrderShipped.v1", SHIPPED)).isInstanceOf(RetriableException.class);
    }
}
