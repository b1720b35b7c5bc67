package io.highwater.order.ordering.web;

import io.highwater.outbox.web.RefusedRequestException;
import io.highwater.outbox.web.Violation;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.UUID;
import org.springframework.http.HttpStatus;

/// Encodes the last order id of a page as an opaque pagination cursor.
final class Cursor {
    /// Upper bound for the first page, greater than every order id.
    private static final UUID GREATEST = new UUID(-1, -1);

    private Cursor() {}

    static String after(UUID order) {
        var bytes = ByteBuffer.allocate(16)
                .putLong(order.getMostSignificantBits())
                .putLong(order.getLeastSignificantBits());
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes.array());
    }

    /// @param cursor an empty string for the first page
    static UUID parse(String cursor) {
        if (cursor.isEmpty()) {
            return GREATEST;
        }
        try {
            var bytes = Base64.getUrlDecoder().decode(cursor);
            if (bytes.length == 16) {
                var buffer = ByteBuffer.wrap(bytes);
                return new UUID(buffer.getLong(), buffer.getLong());
            }
        } catch (IllegalArgumentException e) {
            throw refused(cursor);
        }
        throw refused(cursor);
    }

    private static RefusedRequestException refused(String cursor) {
        return new RefusedRequestException(
                HttpStatus.BAD_REQUEST, new Violation("cursor", "must be the nextCursor of an earlier page", cursor));
    }
}
