package io.highwater.outbox.web;

import org.springframework.http.HttpStatus;

/// Validates the page size of a list request.
public final class Limits {
    private Limits() {}

    /// Returns `limit` if it is valid.
    ///
    /// @throws RefusedRequestException if `limit` is not from 1 to `most`
    public static int valid(int limit, int most) {
        if (limit < 1 || limit > most) {
            throw new RefusedRequestException(
                    HttpStatus.BAD_REQUEST, new Violation("limit", "must be between 1 and %s".formatted(most), limit));
        }
        return limit;
    }
}
