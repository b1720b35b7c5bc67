package io.highwater.examples.trips;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.examples.trips.Messages.Book;
import io.highwater.examples.trips.Messages.Booked;
import io.highwater.examples.trips.Messages.Cancel;
import io.highwater.examples.trips.Messages.Cancelled;
import io.highwater.examples.trips.Messages.Charge;
import io.highwater.examples.trips.Messages.Charged;
import io.highwater.examples.trips.Messages.Declined;
import io.highwater.examples.trips.Messages.SoldOut;
import io.highwater.saga.engine.SagaDefinition;
import io.highwater.saga.engine.SagaStatus;
import io.highwater.saga.testing.Fault;
import io.highwater.saga.testing.SagaTester;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/// The definitions alone: no Spring, no broker, no database.
class TripSagasTest {
    @Test
    void aHotelThatIsSoldOutCancelsTheFlightAndTheCar() {
        var outcome = tester(TripSagas.tripVersion2()).run(new Fault.Refused("book-hotel", SoldOut.class));

        assertThat(outcome.messages())
                .endsWith(new Cancel(SagaTester.SAGA_ID, "flight"), new Cancel(SagaTester.SAGA_ID, "car"));
        assertThat(outcome.failure().detail()).isEqualTo("no hotel");
    }

    @Test
    void whateverFailsNobodyPaysForATripThatIsNotBooked() {
        for (var version : List.of(TripSagas.tripVersion1(), TripSagas.tripVersion2())) {
            assertThat(tester(version).runUnderEveryFailure())
                    .filteredOn(outcome -> outcome.status() == SagaStatus.REJECTED)
                    .isNotEmpty()
                    .allMatch(outcome -> !outcome.sent(Charge.class)
                            || outcome.failure().reason().equals("DECLINED"));
        }
    }

    private static SagaTester<Trip> tester(SagaDefinition<Trip> definition) {
        return SagaTester.of(definition, "trip-1", new Trip("trip-1", "Lisbon", 90_000))
                .replies(Book.class, _ -> new Booked(new UUID(0, 1)))
                .replies(Book.class, book -> new SoldOut(book.item()))
                .replies(Cancel.class, _ -> new Cancelled())
                .replies(Charge.class, _ -> new Charged())
                .replies(Charge.class, _ -> new Declined("over the limit"));
    }
}
