package io.highwater.examples.tracking;

import io.highwater.examples.tracking.schema.ParcelLocation;
import io.highwater.examples.tracking.schema.ParcelMoved;
import io.highwater.outbox.Outbox;
import io.highwater.outbox.OutboxMessage;
import org.springframework.stereotype.Component;

/// Publishes parcel locations in the caller's transaction. [PublishingConfiguration] defines the formats.
@Component
class ParcelPublisher {
    /// Topic with every move of a parcel, in Avro.
    static final String MOVES = "parcel.moves";

    /// Compacted topic with the latest location of each undelivered parcel, in Protobuf.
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
