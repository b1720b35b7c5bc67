package io.highwater.router.internal;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.header.Header;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// An outbox row whose columns are not validated yet.
///
/// @param columns the string-valued columns, by name
/// @param ownHeaders the application's headers, parsed from the column `headers`
public record RawRow(Map<String, String> columns, List<Header> ownHeaders) {
    private static final Logger LOG = LoggerFactory.getLogger(RawRow.class);

    /// Creates a row from columns without a table schema, such as those read from the quarantine.
    public static RawRow of(Map<String, String> columns) {
        var own = HeaderColumn.parse(columns.getOrDefault("headers", "{}"));
        if (own.isEmpty()) {
            LOG.warn("a row's column headers is left out: it holds no JSON object of headers");
        }
        return new RawRow(columns, own.orElse(List.of()));
    }
}
