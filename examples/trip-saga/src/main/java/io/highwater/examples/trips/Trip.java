package io.highwater.examples.trips;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The data of a saga.
///
/// @param hotelBooking null until the hotel has replied
record Trip(
        String id,
        String destination,
        long priceCents,
        @Nullable UUID hotelBooking) {
    private static final long APPROVAL_ABOVE_CENTS = 200_000;

    Trip(String id, String destination, long priceCents) {
        this(id, destination, priceCents, null);
    }

    Trip withHotelBooking(UUID number) {
        return new Trip(id, destination, priceCents, number);
    }

    boolean needsApproval() {
        return priceCents > APPROVAL_ABOVE_CENTS;
    }
}
