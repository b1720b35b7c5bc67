package io.highwater.console.chain;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.console.kafka.record.Message;
import java.net.URLEncoder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.springframework.util.StringUtils;

/// Selects the messages of a chain: those whose message, trace, correlation or causation id is one of the given ids,
/// and all messages that they caused.
///
/// @param ids the ids to match; blank ones are dropped
/// @param since the time at which the search starts
public record ChainQuery(List<String> ids, Instant since) {
    /// How far before a later message of a chain the search for its start begins.
    private static final Duration BEFORE_MESSAGE = Duration.ofMinutes(10);

    private static final Duration BEFORE_SEARCH = Duration.ofHours(1);

    public ChainQuery {
        ids = ids.stream().filter(StringUtils::hasText).distinct().toList();
    }

    /// Returns the query for the chain that contains the message.
    public static ChainQuery of(Message message) {
        // A dead letter or redriven record has a later timestamp than the original message.
        Instant written =
                timeIn(message.header("ce_id")).filter(message.at()::isAfter).orElse(message.at());
        boolean isFirst = message.header("ce_causationid").isEmpty()
                && message.header("ce_correlationid").isEmpty();
        return new ChainQuery(
                List.of(Chains.traceId(message), message.header(isFirst ? "ce_id" : "ce_correlationid")),
                isFirst ? written : written.minus(BEFORE_MESSAGE));
    }

    /// Returns a query that starts at the id's timestamp if it is a UUIDv7, and otherwise an hour ago.
    ///
    /// @param id a single id, or a whole `traceparent`
    public static ChainQuery of(String id, Instant now) {
        String trace = Chains.traceId(id);
        return new ChainQuery(
                List.of(trace.isEmpty() ? id : trace),
                timeIn(id).filter(now::isAfter).orElse(now.minus(BEFORE_SEARCH)));
    }

    /// Returns the path of the chain's page.
    public String page() {
        return ids.stream()
                .map(id -> "&id=" + URLEncoder.encode(id, UTF_8))
                .collect(Collectors.joining("", "/chain?since=" + since, ""));
    }

    /// Returns the path of the chain's page with a search that starts one day earlier.
    public String earlierPage() {
        return new ChainQuery(ids, since.minus(Duration.ofDays(1))).page();
    }

    private static Optional<Instant> timeIn(String id) {
        try {
            return Optional.of(UUID.fromString(id))
                    .filter(uuid -> uuid.version() == 7)
                    .map(uuid -> Instant.ofEpochMilli(uuid.getMostSignificantBits() >>> 16));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }
}
