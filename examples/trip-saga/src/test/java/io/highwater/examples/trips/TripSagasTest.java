package io.highwater.examples.trips;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.examples.trips.Messages.Approved;
import io.highwater.examples.trips.Messages.Book;
import io.highwater.examples.trips.Messages.Booked;
import io.highwater.examples.trips.Messages.Cancel;
import io.highwater.examples.trips.Messages.CancelHotel;
import io.highwater.examples.trips.Messages.Cancelled;
import io.highwater.examples.trips.Messages.Charge;
import io.highwater.examples.trips.Messages.Charged;
import io.highwater.examples.trips.Messages.Declined;
import io.highwater.examples.trips.Messages.Denied;
import io.highwater.examples.trips.Messages.SoldOut;
import io.highwater.saga.engine.Leg;
import io.highwater.saga.engine.SagaDefinition;
import io.highwater.saga.engine.SagaStatus;
import io.highwater.saga.testing.Fault;
import io.highwater.saga.testing.SagaTester;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests the saga definitions without Spring, a broker or a database.
class TripSagasTest {
    private static final SagaDefinition<Trip> TRIP = TripSagas.tripVersion4(_ -> {});
    private static final UUID NUMBER = new UUID(0, 1);

    @Test
    void aHotelIsCancelledByItsNumberIfItHasReplied() {
        var unapproved = tester(TRIP).run(new Fault.Down(Leg.ACTION, "approval"));
        var silent = tester(TRIP).run(new Fault.Down(Leg.ACTION, "book-hotel[1]"));

        assertThat(unapproved.messages()).contains(new CancelHotel(SagaTester.SAGA_ID, NUMBER));
        assertThat(silent.messages()).contains(new Cancel(SagaTester.SAGA_ID, "hotel"));
    }

    @Test
    void theReadmeShowsTheDefinition() {
        assertThat(Path.of("README.md")).content().contains(TRIP.toMermaid());
    }

    @Test
    void aHotelThatIsSoldOutCancelsEverythingElse() {
        var outcome = tester(TRIP).run(new Fault.Refused("book-hotel[1]", SoldOut.class));

        assertThat(outcome.messages())
                .endsWith(
                        new Cancel(SagaTester.SAGA_ID, "flight"),
                        new CancelHotel(SagaTester.SAGA_ID, NUMBER),
                        new Cancel(SagaTester.SAGA_ID, "car"));
        assertThat(outcome.failure().detail()).isEqualTo("no hotel");
    }

    @Tag("full")
    @Test
    void whateverFailsNobodyPaysForATripThatIsNotBooked() {
        for (var version : List.of(
                EarlierVersions.tripVersion1(),
                EarlierVersions.tripVersion2(),
                EarlierVersions.tripVersion3(_ -> {}),
                TRIP)) {
            assertThat(tester(version).runUnderEveryFailure())
                    .filteredOn(outcome -> outcome.status() == SagaStatus.REJECTED)
                    .isNotEmpty()
                    .allMatch(outcome -> !outcome.sent(Charge.class)
                            || outcome.failure().reason().equals("DECLINED"));
        }
    }

    private static SagaTester<Trip> tester(SagaDefinition<Trip> definition) {
        return SagaTester.of(definition, "trip-1", Trip.of("trip-1", List.of("Porto"), "Lisbon", 300_000))
                .signals(new Approved())
                .signals(new Denied())
                .replies(CancelHotel.class, _ -> new Cancelled())
                .replies(Book.class, _ -> new Booked(NUMBER))
                .replies(Book.class, book -> new SoldOut(book.item()))
                .replies(Cancel.class, _ -> new Cancelled())
                .replies(Charge.class, _ -> new Charged())
                .replies(Charge.class, _ -> new Declined("over the limit"));
    }
}
