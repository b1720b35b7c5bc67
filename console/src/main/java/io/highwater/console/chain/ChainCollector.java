package io.highwater.console.chain;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.console.kafka.record.Message;
import java.time.Instant;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/// Picks a page of a chain's messages from records that come in any order. A record that was passed over may turn out
/// to belong to the chain, so the caller must offer all records again while [#needsAnotherPass] says so.
///
/// Thread-safety: none.
final class ChainCollector {
    private static final int PAGE = 200;
    private static final int MAX_IDS = 5_000;
    private static final int SHORT_ID_CHARS = 6;

    private final ChainQuery query;
    private final boolean isWhole;
    /// The query's ids, and those that the messages found so far have added.
    private final Set<String> ids;

    private final TreeMap<String, Message> page = new TreeMap<>();
    private Instant begin;
    private boolean hasLearnt;
    private boolean hasLater;
    private boolean hasTooManyIds;

    /// @param isWhole false for only the messages that carry one of the ids, and what they have caused. Otherwise
    ///     keys match too, and a match brings in its whole trace and correlation
    ChainCollector(ChainQuery query, boolean isWhole) {
        this.query = query;
        this.isWhole = isWhole;
        this.ids = new HashSet<>(query.ids());
        this.begin = query.since();
    }

    void offer(ConsumerRecord<byte[], byte[]> record) {
        String id = header(record, "ce_id");
        String trace = Chains.traceId(header(record, "traceparent"));
        String correlation = header(record, "ce_correlationid");
        String cause = header(record, "ce_causationid");
        var own = isWhole
                ? List.of(id, trace, correlation, cause, header(record, "ce_subject"), text(record.key()))
                : List.of(id, trace, correlation, cause);
        if (isWhole && (!Collections.disjoint(own, query.ids()) || hasShortId(correlation))) {
            Stream.of(trace, correlation, cause).forEach(this::widenTo);
        }
        if (own.stream().anyMatch(ids::contains)) {
            hasLearnt |= learn(id) && !ids.contains(trace) && !ids.contains(correlation);
            keep(record);
        }
    }

    /// Returns whether records that were offered before may belong to the chain after all, and resets that.
    boolean needsAnotherPass() {
        boolean learnt = hasLearnt;
        hasLearnt = false;
        return learnt;
    }

    /// Returns the time from which records are needed, which moves back when a message names an earlier one.
    Instant begin() {
        return begin;
    }

    Chains.Found found(boolean isIncomplete) {
        var messages = List.copyOf(page.values());
        var present = messages.stream().map(message -> message.header("ce_id")).collect(Collectors.toSet());
        boolean lacksCauses = messages.stream()
                .map(message -> message.header("ce_causationid"))
                .anyMatch(cause -> !cause.isEmpty() && !present.contains(cause));
        return new Chains.Found(
                messages,
                isIncomplete,
                hasTooManyIds,
                lacksCauses && !isIncomplete && !hasLater && query.after().isEmpty(),
                hasLater ? new ChainQuery(query.ids(), query.since(), page.lastKey()).page() : "");
    }

    /// The log shows the end of a correlation id.
    private boolean hasShortId(String correlation) {
        return query.ids().stream().anyMatch(id -> id.length() == SHORT_ID_CHARS && correlation.endsWith(id));
    }

    private void widenTo(String id) {
        if (learn(id)) {
            hasLearnt = true;
            ChainQuery.timeIn(id).filter(begin::isAfter).ifPresent(earlier -> begin = earlier);
        }
    }

    private boolean learn(String id) {
        if (id.isEmpty() || ids.contains(id)) {
            return false;
        }
        hasTooManyIds |= ids.size() >= MAX_IDS;
        return !hasTooManyIds && ids.add(id);
    }

    private void keep(ConsumerRecord<byte[], byte[]> record) {
        String position = String.format(
                Locale.ROOT,
                "%019d.%s.%d.%019d",
                record.timestamp(),
                record.topic(),
                record.partition(),
                record.offset());
        if (position.compareTo(query.after()) > 0) {
            page.put(position, Message.of(record));
        }
        if (page.size() > PAGE) {
            page.pollLastEntry();
            hasLater = true;
        }
    }

    private static String header(ConsumerRecord<?, ?> record, String name) {
        Header header = record.headers().lastHeader(name);
        return header == null ? "" : text(header.value());
    }

    private static String text(byte @Nullable [] bytes) {
        return bytes == null ? "" : new String(bytes, UTF_8);
    }
}
