package io.highwater.examples.tracking;

import io.highwater.examples.tracking.schema.ParcelLocation;
import io.highwater.examples.tracking.schema.ParcelMoved;
import io.highwater.outbox.Outbox;
import io.highwater.outbox.OutboxMessage;
import org.springframework.stereotype.Component;

/// Tells other teams where parcels are, in the caller's transaction. [PublishingConfiguration] has the formats.
@Component
class ParcelPublisher {
    /// Every move, in Avro.
    static final String MOVES = "parcel.moves";

    /// Compacted: the last location of each parcel that is on its way, in Protobuf.
    static final String LOCATIONS = "parcel.locations";

    private final Outbox outbox;

    ParcelPublisher(Outbox outbox) {
        this.outbox = outbox;
    }

    void moved(String parcel, String city) {
        outbox.append(MOVES, parcel, new ParcelMoved(parcel, city));
        outbox.append(
                LOCATIONS, parcel, ParcelLocation.newBuilder().setCity(city).build());
    }

    void delivered(String parcel) {
        outbox.append(OutboxMessage.tombstone(LOCATIONS, parcel));
    }
}
