package io.highwater.saga.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.highwater.contracts.MessageType;
import io.highwater.saga.engine.Exchange;
import io.highwater.saga.engine.SagaDefinition;
import io.highwater.saga.engine.SagaStatus;
import io.highwater.saga.engine.Step;
import io.highwater.saga.engine.TripSaga.BookRoom;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class StoredDataTest {
    record Bill(List<Long> cents) {}

    record Unreadable(Runnable task) {}

    static class Hidden {
        long cents;
    }

    @MessageType("Booked.v1")
    record Booked(List<Long> cents) {}

    @Test
    void whatFunctionsDoToTheirArgumentsCountsOnceOrNotAtAll() {
        var book = Exchange.<Bill>ask(
                        "rooms", it -> new BookRoom("" + it.data().cents().removeFirst()), Booked.class)
                .onReply(Booked.class, (bill, booked) -> {
                    bill.cents().add(booked.cents().removeFirst());
                    return bill;
                });
        var definition = saga(Bill.class)
                .parallel(
                        Step.retriable("one", book),
                        Step.retriable("other", book).onlyIf(it -> it.cents().add(-1L)))
                .build();

        var outcomes = SagaTester.of(definition, "a", new Bill(List.of(1L)))
                .replies(BookRoom.class, _ -> new Booked(List.of(12_000L)))
                .runUnderEveryFailure();

        assertThat(outcomes)
                .filteredOn(Outcome::status, SagaStatus.COMPLETED)
                .extracting(Outcome::data)
                .containsOnly(new Bill(List.of(1L, 12_000L, 12_000L)));
    }

    @Test
    void aValueThatAStepAddsAndJsonLosesIsFound() {
        var definition = saga(Hidden.class).step(Step.local("price", it -> {
            it.data().cents = 3;
            return it.data();
        }));

        assertThatThrownBy(SagaTester.of(definition.build(), "a", new Hidden())::run)
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("Hidden.cents");
    }

    @Test
    void storedDataNeedsItsMigration() {
        var stored = "{\"prices\": [5]}";
        var migrating = saga(Bill.class).migrateData(data -> {
            if (data.has("prices")) {
                data.set("cents", data.remove("prices"));
            }
        });
        var careless = saga(Bill.class).migrateData(data -> data.set("cents", data.remove("prices")));

        assertThat(SagaTester.ofStored(migrating.build(), "a", stored).run().data())
                .isEqualTo(new Bill(List.of(5L)));
        assertThatThrownBy(SagaTester.ofStored(saga(Bill.class).build(), "a", stored)::run)
                .hasMessageContaining("[prices]");
        assertThatThrownBy(SagaTester.ofStored(careless.build(), "a", stored)::run)
                .hasMessageContaining("leave current data");
    }

    @Test
    void unreadableDataFailsOnlyWithTheApplicationsMapper() {
        var tester = SagaTester.of(saga(Unreadable.class).build(), "a", new Unreadable(() -> {}));

        assertThat(tester.run().status()).isEqualTo(SagaStatus.COMPLETED);
        assertThatThrownBy(() -> tester.jsonMapper(JsonMapper.shared()).run()).hasMessageContaining("task");
    }

    private static <D> SagaDefinition.Builder<D> saga(Class<D> data) {
        return SagaDefinition.of("bill", 1, data).repliesOn("replies").step(Step.waitFor("pause", Duration.ZERO));
    }
}
