package io.highwater.console.reading;

import java.util.List;

/// One page of a list.
///
/// @param page the page number, from 1
/// @param total the length of the whole list
public record Slice<T>(List<T> items, int page, int total) {
    public static final int SIZE = 50;

    /// Returns the page, or the nearest existing one, because a list can shrink while it is displayed.
    public static <T> Slice<T> of(List<T> all, int page) {
        int nearest = Math.clamp(page, 1, Math.max(1, Math.ceilDiv(all.size(), SIZE)));
        return new Slice<>(all.stream().skip((nearest - 1L) * SIZE).limit(SIZE).toList(), nearest, all.size());
    }

    /// Returns the same page with other items, such as details that were fetched for this page only.
    public <R> Slice<R> with(List<R> detailed) {
        return new Slice<>(detailed, page, total);
    }

    public int first() {
        return (page - 1) * SIZE + 1;
    }

    public int last() {
        return Math.min(total, page * SIZE);
    }

    public boolean isCut() {
        return total > SIZE;
    }

    /// Returns the previous page's number, or 0 on the first page.
    public int previous() {
        return page - 1;
    }

    /// Returns the next page's number, or 0 on the last page.
    public int next() {
        return last() < total ? page + 1 : 0;
    }
}
