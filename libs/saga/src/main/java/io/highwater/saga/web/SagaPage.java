package io.highwater.saga.web;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.highwater.saga.engine.SagaStatus;
import io.highwater.saga.store.SagaViews.Summary;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A page of sagas, newest first.
///
/// @param nextCursor the cursor of the next page; absent on the last page
/// @param unreachableTenants those that the page lacks, because their database is down
record SagaPage(
        List<SagaSummary> items,
        @Nullable String nextCursor,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> unreachableTenants) {
    /// One saga of the list.
    ///
    /// @param businessKey a single entry, keyed by the configured name of the business key
    record SagaSummary(
            UUID sagaId,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) String tenant,
            String type,
            int version,
            @JsonAnyGetter Map<String, String> businessKey,
            SagaStatus state,
            String step,
            String reason,
            Instant startedAt,
            Instant updatedAt) {
        static SagaSummary of(Summary summary, String tenant, String businessKeyName) {
            return new SagaSummary(
                    summary.sagaId(),
                    tenant,
                    summary.type(),
                    summary.version(),
                    Map.of(businessKeyName, summary.businessKey()),
                    summary.status(),
                    summary.step(),
                    summary.reason(),
                    summary.startedAt(),
                    summary.updatedAt());
        }
    }

    /// Creates a page from `found`, which has more sagas than `limit` if there is a next page.
    static SagaPage of(List<SagaSummary> found, int limit, List<String> unreachableTenants) {
        // As text, ids sort as they do in PostgreSQL.
        var newest = found.stream()
                .sorted(Comparator.comparing(saga -> saga.sagaId().toString(), Comparator.reverseOrder()))
                .limit(limit + 1L)
                .toList();
        var items = newest.stream().limit(limit).toList();
        var cursor = newest.size() > limit ? items.getLast().sagaId().toString() : null;
        return new SagaPage(items, cursor, unreachableTenants);
    }
}
