package io.highwater.console.reading;

import java.util.List;

/// One page of a list.
///
/// @param page  from 1
/// @param total length of the whole list
public record Slice<T>(List<T> items, int page, int total) {
    public static final int SIZE = 50;

    /// A page that does not exist becomes the nearest one: a list can shrink while it is watched.
    public static <T> Slice<T> of(List<T> all, int page) {
        int nearest = Math.clamp(page, 1, Math.max(1, Math.ceilDiv(all.size(), SIZE)));
        return new Slice<>(all.stream().skip((nearest - 1L) * SIZE).limit(SIZE).toList(), nearest, all.size());
    }

    /// The same page with details that are fetched only for its items.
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

    /// 0 on the first page.
    public int previous() {
        return page - 1;
    }

    /// 0 on the last page.
    public int next() {
        return last() < total ? page + 1 : 0;
    }
}
