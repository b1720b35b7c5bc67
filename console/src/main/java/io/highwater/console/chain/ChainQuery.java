package io.highwater.console.chain;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.console.kafka.record.Message;
import java.net.URLEncoder;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.springframework.util.StringUtils;

/// Names a chain of messages by some of its ids.
///
/// @param ids the ids to match; blank ones are dropped
/// @param since the time at which the search starts
/// @param after the position of the last message of the previous page, or empty
public record ChainQuery(List<String> ids, Instant since, String after) {
    /// The request or event that triggers a saga precedes it.
    private static final Duration BEFORE_SAGA = Duration.ofMinutes(1);
    /// How far before a later message of a chain the search for its start begins.
    private static final Duration BEFORE_MESSAGE = Duration.ofMinutes(10);

    private static final Duration BEFORE_SEARCH = Duration.ofHours(1);

    public ChainQuery {
        ids = ids.stream().filter(StringUtils::hasText).distinct().toList();
    }

    public ChainQuery(List<String> ids, Instant since) {
        this(ids, since, "");
    }

    public static ChainQuery ofSaga(List<String> ids, Instant startedAt) {
        return new ChainQuery(ids, startedAt.minus(BEFORE_SAGA));
    }

    /// Returns the id in what an operator has pasted: a `traceparent` stands for its trace id.
    public static String idIn(String text) {
        String trace = Chains.traceId(text);
        return trace.isEmpty() ? text : trace;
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

    /// Returns a query that starts at the id's timestamp if it is a UUIDv7, and otherwise at least an hour ago. The
    /// start stays the same for a while, so that a page's updates resume one scan.
    public static ChainQuery of(String id, Instant now) {
        return new ChainQuery(
                List.of(id),
                timeIn(id).filter(now::isAfter).orElse(now.minus(BEFORE_SEARCH).truncatedTo(ChronoUnit.HOURS)));
    }

    /// Returns the path of the chain's page.
    public String page() {
        return ids.stream()
                .map(id -> "&id=" + URLEncoder.encode(id, UTF_8))
                .collect(Collectors.joining(
                        "",
                        "/chain?since=" + since,
                        after.isEmpty() ? "" : "&after=" + URLEncoder.encode(after, UTF_8)));
    }

    /// Returns the path of the chain's page with a search that starts one day earlier.
    public String earlierPage() {
        return new ChainQuery(ids, since.minus(Duration.ofDays(1))).page();
    }

    /// Returns the timestamp of a UUIDv7.
    static Optional<Instant> timeIn(String id) {
        try {
            return Optional.of(UUID.fromString(id))
                    .filter(uuid -> uuid.version() == 7)
                    .map(uuid -> Instant.ofEpochMilli(uuid.getMostSignificantBits() >>> 16));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }
}
