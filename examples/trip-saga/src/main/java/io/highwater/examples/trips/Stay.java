package io.highwater.examples.trips;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// One hotel of a trip: the data of one element of the step `book-hotel`.
///
/// @param booking null until the hotel has replied
record Stay(String town, @Nullable UUID booking) {
    Stay withBooking(UUID number) {
        return new Stay(town, number);
    }
}
