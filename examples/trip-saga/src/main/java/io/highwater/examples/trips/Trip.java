package io.highwater.examples.trips;

import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The data of the trip saga.
///
/// @param stays        the hotels; empty for trips that were stored before version 4
/// @param hotelBooking the booking number of version 3's only hotel; null until that hotel has replied
record Trip(
        String id,
        String destination,
        long priceCents,
        List<Stay> stays,
        @Nullable UUID hotelBooking) {
    private static final long APPROVAL_ABOVE_CENTS = 200_000;

    Trip {
        stays = stays == null ? List.of() : List.copyOf(stays);
    }

    /// Creates a trip with a hotel in each town on the way, and one at the destination.
    static Trip of(String id, List<String> via, String destination, long priceCents) {
        var stays = Stream.concat(via.stream(), Stream.of(destination))
                .map(town -> new Stay(town, null))
                .toList();
        return new Trip(id, destination, priceCents, stays, null);
    }

    Trip withStays(List<Stay> booked) {
        return new Trip(id, destination, priceCents, booked, hotelBooking);
    }

    Trip withHotelBooking(UUID number) {
        return new Trip(id, destination, priceCents, stays, number);
    }

    boolean needsApproval() {
        return priceCents > APPROVAL_ABOVE_CENTS;
    }
}
