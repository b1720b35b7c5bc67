package io.highwater.saga;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.listeners.internal.handle.BatchingReceiver.Message;
import io.highwater.saga.engine.SagaDefinition;
import io.highwater.saga.engine.TripSaga;
import io.highwater.saga.engine.TripSaga.Paid;
import io.highwater.saga.engine.TripSaga.RoomBooked;
import io.highwater.saga.engine.TripSaga.SeatBooked;
import io.highwater.saga.engine.TripSaga.Sorry;
import io.highwater.saga.engine.TripSaga.Trip;
import io.highwater.saga.internal.messaging.SagaMessageListener;
import io.highwater.saga.internal.store.SagaStore;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;

class ReplyBatchesIT extends BareApplication {

    private static final SagaDefinition<Trip> TRIP = SagaDefinition.of("trip", 1, Trip.class)
            .step(TripSaga.seat())
            .step(TripSaga.room())
            .step(TripSaga.pay())
            .repliesOn("trip_replies")
            .repliesByBusinessKey("trip_replies", Sorry.class, Sorry::reason)
            .build();

    @Test
    void aBatchTakesRepliesUpToTheOneThatEndsTheirSaga() {
        application(TRIP).run(app -> {
            var first = start(app, "a");
            var second = start(app, "b");

            var taken = takeTogether(
                    app,
                    to(first, new SeatBooked()),
                    to(second, new SeatBooked()),
                    to(first, new RoomBooked()),
                    to(first, new Paid()),
                    to(first, new RoomBooked()),
                    to(UUID.randomUUID(), new SeatBooked()),
                    to(second, new RoomBooked()));

            assertThat(taken).containsExactly(true, true, true, false, false, false, true);
            assertThat(List.of(sent(first), sent(second)))
                    .containsOnly(List.of("BookSeat.v1", "BookRoom.v1", "Pay.v1"));
            assertThat(ends).isEmpty();
        });
    }

    @Test
    void noReplyOvertakesAMessageThatNamesItsSagaByKey() {
        application(TRIP).run(app -> {
            var saga = start(app, "a");
            var refusal = new Sorry("a");

            var taken = takeTogether(app, new Message(refusal, envelope("", "", refusal)), to(saga, new SeatBooked()));

            assertThat(taken).containsExactly(false, false);
        });
    }

    @Test
    void aBatchLeavesASagaThatIsLockedOrHasAParkedInput() {
        application(TRIP).run(app -> {
            var store = app.getBean(SagaStore.class);
            var locked = start(app, "a");
            var parked = start(app, "b");
            var free = start(app, "c");
            store.markParked(parked);

            var taken = transactions(app).execute(_ -> {
                store.lock(locked);
                return CompletableFuture.supplyAsync(
                                () -> takeTogether(
                                        app,
                                        to(locked, new SeatBooked()),
                                        to(parked, new SeatBooked()),
                                        to(free, new SeatBooked())),
                                Thread::startVirtualThread)
                        .join();
            });

            assertThat(taken).containsExactly(false, false, true);
        });
    }

    private static UUID start(ApplicationContext app, String key) {
        return app.getBean(Sagas.class).start("trip", key, ADA);
    }

    private static Message to(UUID sagaId, Object reply) {
        return new Message(reply, envelope(sagaId.toString(), "", reply));
    }

    /// Returns for each message whether the batch has taken it.
    private static List<Boolean> takeTogether(ApplicationContext app, Message... messages) {
        var taken = new ArrayList<Boolean>();
        transactions(app).executeWithoutResult(_ -> {
            var batch = app.getBean(SagaMessageListener.class).begin(List.of(messages));
            for (var message : messages) {
                var work = batch.take(message);
                work.ifPresent(Runnable::run);
                taken.add(work.isPresent());
            }
        });
        return taken;
    }
}
