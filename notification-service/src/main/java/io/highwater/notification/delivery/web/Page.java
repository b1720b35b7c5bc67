package io.highwater.notification.delivery.web;

import io.highwater.notification.delivery.DeliveryView;
import io.highwater.notification.delivery.DeliveryViewRepository;
import io.highwater.outbox.web.Limits;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/// A page of deliveries, newest first.
///
/// @param next the cursor of the next page; null on the last page
record Page(List<DeliveryView> items, @Nullable String next) {
    static final int MOST = 200;

    /// Reads a page, fetching one extra row to detect whether there is a next page.
    static Page of(DeliveryViewRepository views, DeliveryViewRepository.Filter filter, int limit) {
        var size = Limits.valid(limit, MOST);
        var found = views.find(filter, size + 1);
        if (found.size() <= size) {
            return new Page(found, null);
        }
        var items = found.subList(0, size);
        return new Page(items, String.valueOf(items.getLast().seq()));
    }

    /// Converts a cursor to the filter's `beforeSeq`, which is empty for the first page.
    static OptionalLong before(@Nullable Long cursor) {
        return cursor == null ? OptionalLong.empty() : OptionalLong.of(cursor);
    }
}
