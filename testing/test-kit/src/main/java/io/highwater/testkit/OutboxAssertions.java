package io.highwater.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.outbox.RecordedMessage;
import io.highwater.outbox.RecordingOutbox;
import io.highwater.testkit.internal.bridge.StoredRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The test kit's assertions on a [RecordingOutbox], for tests without PostgreSQL and without a broker. Each topic has
/// one partition.
///
/// ```java
/// published(outbox, "loans").withKey("dune").awaitMessages(new BookLent("dune", "ann"));
/// ```
public final class OutboxAssertions {
    private OutboxAssertions() {}

    /// Selects the committed messages of a topic.
    public static Published published(RecordingOutbox outbox, String topic) {
        return new Published(new OutboxRecords(outbox, outbox::published), topic);
    }

    /// Selects a topic's committed messages and those of this thread's transaction, for a `@Transactional` test
    /// such as a `@DataJpaTest`. Assertions on this selection do not wait.
    public static Published appended(RecordingOutbox outbox, String topic) {
        return new Published(new OutboxRecords(outbox, outbox::appended), topic).within(Duration.ZERO);
    }

    private record OutboxRecords(
            RecordingOutbox outbox, Supplier<List<RecordedMessage>> messages, PayloadFormat payloadFormat)
            implements RecordSource {
        OutboxRecords(RecordingOutbox outbox, Supplier<List<RecordedMessage>> messages) {
            this(outbox, messages, new JsonFormat(outbox.jsonMapper()));
        }

        @Override
        public List<String> topics() {
            return messages.get().stream()
                    .map(RecordedMessage::topic)
                    .distinct()
                    .sorted()
                    .toList();
        }

        @Override
        public List<StoredRecord> records(String topic) {
            var records = new ArrayList<StoredRecord>();
            for (var message : messages.get()) {
                if (message.topic().equals(topic)) {
                    records.add(recordOf(message, records.size()));
                }
            }
            return records;
        }

        private static StoredRecord recordOf(RecordedMessage message, long offset) {
            var bytes = new LinkedHashMap<String, byte @Nullable []>(message.headers());
            var texts = new LinkedHashMap<String, String>();
            message.headers().forEach((name, value) -> texts.put(name, new String(value, UTF_8)));
            return new StoredRecord(
                    message.topic(),
                    0,
                    offset,
                    message.time(),
                    message.key().orElse(null),
                    message.value().orElse(null),
                    texts,
                    bytes);
        }

        @Override
        public void awaitCommitted(Duration timeout) {}

        @Override
        public List<String> notes() {
            return outbox.appended().size() > messages.get().size()
                    ? List.of(
                            "This test's transaction has messages that are not committed: see OutboxAssertions.appended")
                    : List.of();
        }
    }
}
