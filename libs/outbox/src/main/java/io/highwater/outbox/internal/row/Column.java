package io.highwater.outbox.internal.row;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A text column of the outbox table, with the function that extracts its value from a row.
public record Column(String name, Function<Row, @Nullable String> value) {
    static final List<Column> USUAL = List.of(
            new Column("topic", row -> row.content().topic()),
            new Column("message_key", row -> row.content().key()),
            new Column("payload", row -> row.content().payload()),
            new Column("type", Row::type),
            new Column("subject", Row::subject),
            new Column("traceparent", Row::traceparent),
            new Column("tracestate", Row::tracestate),
            new Column("correlation_id", Row::correlationId),
            new Column("causation_id", Row::causationId));

    static final Column HEADERS = new Column("headers", Row::headers);

    static final List<Column> BINARY = List.of(
            new Column("binary_topic", row -> row.content().binaryTopic()),
            new Column("binary_key", row -> row.content().binaryKey()),
            new Column("binary_content_type", row -> row.content().binaryContentType()));

    /// All columns of a [Row] except its id.
    public static final List<Column> ALL =
            Stream.of(USUAL, List.of(HEADERS), BINARY).flatMap(List::stream).toList();
}
