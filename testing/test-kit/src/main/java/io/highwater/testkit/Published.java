package io.highwater.testkit;

import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// A selection of the committed records of one topic, and assertions on it.
///
/// ```java
/// broker.published("loans").withKey("978-3").awaitTypes("BookLent.v1", "BookReturned.v1");
/// ```
///
/// An assertion waits up to 30 s for the expected records. All but `awaitAtLeast` then wait until the relays have sent
/// all committed outbox rows, so that surplus records are detected. A failure is an [AssertionError] that lists the
/// actual records.
///
/// Immutable: the filter methods return a new selection.
public final class Published {
    private final RecordSource source;
    private final String topic;
    private final Predicate<PublishedRecord> filter;
    private final String description;
    private final Duration timeout;

    Published(RecordSource source, String topic) {
        this(source, topic, _ -> true, "in topic '%s'".formatted(topic), ConditionPoller.DEFAULT);
    }

    private Published(
            RecordSource source,
            String topic,
            Predicate<PublishedRecord> filter,
            String description,
            Duration timeout) {
        this.source = source;
        this.topic = topic;
        this.filter = filter;
        this.description = description;
        this.timeout = timeout;
    }

    /// Selects by key.
    public Published withKey(String key) {
        return matching("with key '%s'".formatted(key), record -> record.key().equals(key));
    }

    /// Selects by a binary key.
    public Published withKeyBytes(byte[] key) {
        var wanted = key.clone();
        return matching(
                "with key 0x" + HexFormat.of().formatHex(key),
                record -> Arrays.equals(record.keyBytes().orElse(null), wanted));
    }

    /// Selects by CloudEvents type.
    public Published ofType(String type) {
        return matching("of type '%s'".formatted(type), record -> record.type().equals(type));
    }

    /// Selects by the CloudEvents type in a class's `@MessageType`, or by the class name if it has none.
    public Published ofType(Class<?> message) {
        return ofType(MessageTypes.orClassName(message));
    }

    /// Selects by the value of a header.
    public Published withHeader(String name, String value) {
        return matching(
                "with header %s='%s'".formatted(name, value),
                record -> value.equals(record.headers().get(name)));
    }

    /// Selects by any condition.
    ///
    /// @param what describes the condition in a failure message, such as "for overdue books"
    public Published matching(String what, Predicate<PublishedRecord> condition) {
        return new Published(source, topic, filter.and(condition), description + " " + what, timeout);
    }

    /// Returns a selection whose assertions use this timeout instead of 30 s.
    public Published within(Duration timeout) {
        return new Published(source, topic, filter, description, timeout);
    }

    /// Returns the selected records without waiting, sorted by partition and offset.
    public List<PublishedRecord> records() {
        return source.records(topic).stream()
                .map(stored -> new PublishedRecord(stored, source::payloadFormat))
                .filter(filter)
                .toList();
    }

    /// Asserts that there are exactly `count` records, and returns them by partition and offset.
    public List<PublishedRecord> await(int count) {
        return awaitExactly(count, count == 1 ? "1 record" : count + " records");
    }

    /// Asserts that there is exactly one record, and returns it.
    public PublishedRecord awaitOne() {
        return await(1).getFirst();
    }

    /// Asserts that there are `count` records or more, and returns them by partition and offset.
    public List<PublishedRecord> awaitAtLeast(int count) {
        return awaitAtLeast(count, "at least %s records".formatted(count));
    }

    /// Asserts that there are exactly these CloudEvents types, in this order, in one partition.
    public List<PublishedRecord> awaitTypes(String... types) {
        return awaitInOrder(
                "types", List.of(types), (record, type) -> record.type().equals(type));
    }

    /// Asserts that there are exactly these values, in this order, in one partition.
    public List<PublishedRecord> awaitValues(String... values) {
        return awaitInOrder(
                "values", List.of(values), (record, value) -> record.value().equals(value));
    }

    /// Asserts that there are exactly these messages, in this order, in one partition. Each record must have the
    /// [type][#ofType(Class)] of its message, and a payload that equals it.
    public List<PublishedRecord> awaitMessages(Object... messages) {
        return awaitInOrder(
                "messages",
                List.of(messages),
                (record, message) -> record.type().equals(MessageTypes.orClassName(message.getClass()))
                        && message.equals(record.payload(message.getClass())));
    }

    /// Asserts that there is no record. Waits for the relays, but cannot detect a record that one of the
    /// application's own producers has yet to send.
    public void assertNone() {
        var _ = awaitExactly(0, "no record");
    }

    private <T> List<PublishedRecord> awaitInOrder(
            String kind, List<T> expected, BiPredicate<PublishedRecord, T> matches) {
        var expectation = "the %s %s".formatted(kind, expected);
        var found = awaitExactly(expected.size(), expectation);
        if (found.stream().map(PublishedRecord::partition).distinct().count() > 1) {
            throw failure(expectation, "several partitions have no common order; select one key");
        }
        var mismatch = IntStream.range(0, found.size())
                .filter(index -> !matches.test(found.get(index), expected.get(index)))
                .findFirst();
        if (mismatch.isPresent()) {
            throw failure(expectation, "record %s differs".formatted(mismatch.getAsInt() + 1));
        }
        return found;
    }

    private List<PublishedRecord> awaitExactly(int count, String expectation) {
        var _ = awaitAtLeast(count, expectation);
        source.awaitCommitted(timeout);
        var found = records();
        if (found.size() != count) {
            throw failure(expectation, "found " + found.size());
        }
        return found;
    }

    private List<PublishedRecord> awaitAtLeast(int count, String expectation) {
        if (!ConditionPoller.until(timeout, () -> records().size() >= count)) {
            throw failure(expectation, "found %s within %s".formatted(records().size(), ConditionPoller.text(timeout)));
        }
        return records();
    }

    private AssertionError failure(String expectation, String finding) {
        return new AssertionError("Expected %s %s, but %s.%n%s"
                .formatted(expectation, description, finding, FailureReport.of(source, topic)));
    }
}
