package io.highwater.router.internal;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;

/// Parses ISO 8601. Debezium's format is read by position, because the JDK's parser takes 4 % of a busy relay's time.
final class Timestamps {
    private static final String DEBEZIUM_FORM = "2026-11-23T10:15:30.123456Z";

    private Timestamps() {}

    /// @throws java.time.DateTimeException if `text` is not a valid timestamp
    /// @throws NumberFormatException if a field of Debezium's format is not a number
    static Instant parse(String text) {
        if (text.length() != DEBEZIUM_FORM.length() || text.charAt(19) != '.' || !text.endsWith("Z")) {
            return OffsetDateTime.parse(text)
                    .withOffsetSameInstant(ZoneOffset.UTC)
                    .toInstant();
        }
        return LocalDateTime.of(
                        number(text, 0, 4),
                        number(text, 5, 7),
                        number(text, 8, 10),
                        number(text, 11, 13),
                        number(text, 14, 16),
                        number(text, 17, 19),
                        number(text, 20, 26) * 1_000)
                .toInstant(ZoneOffset.UTC);
    }

    private static int number(String text, int start, int end) {
        return Integer.parseInt(text, start, end, 10);
    }
}
