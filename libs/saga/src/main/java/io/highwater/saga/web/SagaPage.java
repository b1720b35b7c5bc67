package io.highwater.saga.web;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import io.highwater.saga.engine.SagaStatus;
import io.highwater.saga.store.SagaViews.Summary;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A page of sagas, newest first.
///
/// @param nextCursor the cursor of the next page; absent on the last page
record SagaPage(List<SagaSummary> items, @Nullable String nextCursor) {
    /// One saga of the list.
    ///
    /// @param businessKey a single entry, keyed by the configured name of the business key
    record SagaSummary(
            UUID sagaId,
            String type,
            int version,
            @JsonAnyGetter Map<String, String> businessKey,
            SagaStatus state,
            String step,
            String reason,
            Instant startedAt,
            Instant updatedAt) {
        static SagaSummary of(Summary summary, String businessKeyName) {
            return new SagaSummary(
                    summary.sagaId(),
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

    /// Creates a page from `found`, which has one saga more than `limit` if there is a next page.
    static SagaPage of(List<Summary> found, int limit, String businessKeyName) {
        var items = found.stream()
                .limit(limit)
                .map(saga -> SagaSummary.of(saga, businessKeyName))
                .toList();
        var cursor = found.size() > limit ? items.getLast().sagaId().toString() : null;
        return new SagaPage(items, cursor);
    }
}
