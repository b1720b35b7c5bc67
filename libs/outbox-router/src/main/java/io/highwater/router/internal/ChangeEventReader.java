package io.highwater.router.internal;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.source.SourceRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Extracts the rows from Debezium's change events of one outbox table.
///
/// Thread-safety: any thread.
public final class ChangeEventReader {
    private static final Logger LOG = LoggerFactory.getLogger(ChangeEventReader.class);

    private final AtomicBoolean hasWarned = new AtomicBoolean();

    /// Returns whether the event is a row change, as opposed to a heartbeat, for example.
    public static boolean isChange(SourceRecord event) {
        return event.value() instanceof Struct change && change.schema().field("op") != null;
    }

    /// Returns whether the row was read by a snapshot rather than streamed.
    public static boolean isFromSnapshot(SourceRecord event) {
        return isChange(event) && "r".equals(((Struct) event.value()).get("op"));
    }

    /// Returns the row of an insert or snapshot event, or empty for any other event.
    public Optional<RawRow> insertedRow(SourceRecord event) {
        if (!isChange(event)) {
            return Optional.empty();
        }
        var change = (Struct) event.value();
        var isInsert = "c".equals(change.get("op")) || isFromSnapshot(event);
        return isInsert && change.schema().field("after") != null && change.get("after") instanceof Struct row
                ? Optional.of(read(row))
                : Optional.empty();
    }

    private RawRow read(Struct row) {
        var columns = new LinkedHashMap<String, String>();
        for (var field : row.schema().fields()) {
            // The column's default must not replace a null, which is significant in a binary row.
            if (row.getWithoutDefault(field.name()) instanceof String text) {
                columns.put(field.name(), text);
            }
        }
        return new RawRow(columns, ownHeaders(columns, row.schema()));
    }

    /// Parses the column `headers`. Removes other data in it from `columns`, so that a quarantine redrive omits it.
    private List<Header> ownHeaders(Map<String, String> columns, Schema table) {
        var value = columns.get("headers");
        if (value == null) {
            return List.of();
        }
        var own = HeaderColumn.parse(value, table.field("headers").schema());
        if (own.isPresent()) {
            return own.get();
        }
        columns.remove("headers");
        if (!hasWarned.getAndSet(true)) {
            LOG.warn(
                    "rows are sent without their column headers where it is not of type text, has its default,"
                            + " or holds no JSON object of headers: {}",
                    table.name());
        }
        return List.of();
    }
}
