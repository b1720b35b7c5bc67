package io.highwater.router.internal;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.header.Header;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A row before its columns are checked.
///
/// @param columns    those that hold text, by name
/// @param ownHeaders parsed from the column `headers`
public record RawRow(Map<String, String> columns, List<Header> ownHeaders) {
    private static final Logger LOG = LoggerFactory.getLogger(RawRow.class);

    /// For columns that come without their table's schema, as from the quarantine.
    public static RawRow of(Map<String, String> columns) {
        var own = HeaderColumn.parse(columns.getOrDefault("headers", "{}"));
        if (own.isEmpty()) {
            LOG.warn("a row's column headers is left out: it holds no JSON object of headers");
        }
        return new RawRow(columns, own.orElse(List.of()));
    }
}
