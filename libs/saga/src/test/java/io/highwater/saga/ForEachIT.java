package io.highwater.saga;

import static io.highwater.saga.engine.TripSaga.TIMING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.highwater.saga.engine.Exchange;
import io.highwater.saga.engine.ForEach;
import io.highwater.saga.engine.SagaDefinition;
import io.highwater.saga.engine.SagaStatus;
import io.highwater.saga.engine.Step;
import io.highwater.saga.engine.TourSaga;
import io.highwater.saga.engine.TourSaga.Done;
import io.highwater.saga.engine.TourSaga.Order;
import io.highwater.saga.engine.TourSaga.StayBooked;
import io.highwater.saga.engine.TourSaga.Tour;
import io.highwater.saga.engine.TripSaga.Approved;
import io.highwater.saga.engine.TripSaga.Sorry;
import io.highwater.saga.store.SagaViews;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.validation.autoconfigure.ValidationAutoConfiguration;
import org.springframework.boot.webmvc.autoconfigure.WebMvcAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.test.web.servlet.assertj.MockMvcTester;

@Tag("full")
class ForEachIT extends BareApplication {
    private static final SagaDefinition<Tour> TOUR = TourSaga.definition(TIMING, 2);
    private static final AtomicInteger MAILINGS_READ = new AtomicInteger();

    /// Saga data that `jsonb` would not preserve: the order of the map, and the class of a `Long` in it.
    record Mailing(List<Letter> letters, Map<String, Object> options) {
        Mailing {
            MAILINGS_READ.incrementAndGet();
        }
    }

    record Letter(Object to) {}

    record OldLetter(Object recipient) {}

    @Test
    void elementsAndTheirRepliesOutliveARestartAndEndWithTheirSaga() {
        application(TOUR).run(app -> {
            var id = app.getBean(Sagas.class).start("tour", "a", Tour.through("Rome", "Rome", "\0"));
            answer(app, id, "BookStay.v1", "\"index\":1", new StayBooked("r1"));
        });

        application(TOUR).run(app -> {
            var id = app.getBean(Sagas.class).start("tour", "a", Tour.through("Rome", "Rome", "\0"));
            answer(app, id, "BookStay.v1", "\"index\":2,\"town\":\"\\u0000\"", new StayBooked("r2"));
            answer(app, id, "Order.v1", "bus", new Done());
            answer(app, id, "BookStay.v1", "\"index\":0", new StayBooked("r0"));
            assertThat(saga(app, id).data()).containsSubsequence("r0", "r1", "r2");

            answer(app, id, "Order.v1", "pay", new Sorry("DECLINED"));
            answer(app, id, "Order.v1", "no bus", new Done());
            List.of("r2", "r1", "r0").forEach(room -> answer(app, id, "CancelStay.v1", room, new Done()));

            assertThat(saga(app, id).state().status()).isEqualTo(SagaStatus.REJECTED);
            assertThat(JDBC.sql("SELECT * FROM saga_element").query().listOfRows())
                    .isEmpty();
        });
    }

    @Test
    void theReplyToAnElementNeitherReadsNorWritesTheData() {
        var options = new LinkedHashMap<String, Object>();
        options.put("urgent", true);
        options.put("id", 7L);
        var mailing = new Mailing(Collections.nCopies(3, new Letter(5L)), options);
        application(mailing(Letter.class)).run(app -> {
            var id = app.getBean(Sagas.class).start("mailing", "a", mailing);
            MAILINGS_READ.set(0);

            answer(app, id, "Order.v1", "0 Long", new Done());
            answer(app, id, "Order.v1", "1 Long", new Done());
            assertThat(MAILINGS_READ).hasValue(0);
            assertThat(JDBC.sql("SELECT state FROM saga_instance")
                            .query(String.class)
                            .single())
                    .doesNotContain("letters");
            assertThat(saga(app, id).fullData().json()).containsSubsequence("urgent", "id");

            answer(app, id, "Order.v1", "2 Long", new Done());
            answer(app, id, "Order.v1", "[urgent, id] Long", new Done());
            assertThat(ends).hasSize(1);
            assertThat(saga(app, id).fullData().json()).containsSubsequence("urgent", "id");
        });
    }

    @Test
    void anElementThatItsClassCannotReadStrandsTheSagaUntilTheClassIsBack() {
        var mailing = new Mailing(Collections.nCopies(2, new Letter(5L)), Map.of("id", 7L));
        application(mailing(Letter.class)).run(app -> app.getBean(Sagas.class).start("mailing", "a", mailing));

        assertRefused(application(mailing(OldLetter.class)), "OldLetter cannot read an element");
        application(mailing(OldLetter.class))
                .withPropertyValues("highwater.saga.allow-stranded=true")
                .run(app -> {
                    var id = app.getBean(SagaViews.class)
                            .get("mailing", "a")
                            .orElseThrow()
                            .id();
                    answer(app, id, "Order.v1", "0 Long", new Done());
                    assertThat(sent(id)).hasSize(1);
                });

        application(mailing(Letter.class)).run(app -> {
            app.getBean(DueSagas.class).scan();
            assertThat(sent(app.getBean(Sagas.class).start("mailing", "a", mailing)))
                    .hasSize(2);
        });
    }

    @Test
    void noInputOvertakesACancellationThatIsParkedForAnUnreadableElement() {
        var approved = TourSaga.builder(TIMING)
                .step(TourSaga.stays().step(TourSaga.stay()))
                .step(Step.waitFor("approval", Approved.class, Duration.ofDays(1)))
                .step(TourSaga.pay())
                .build();
        application(approved).run(app -> {
            var sagas = app.getBean(Sagas.class);
            var id = sagas.start("tour", "a", Tour.through("Rome"));
            answer(app, id, "BookStay.v1", "Rome", new StayBooked("r0"));
            JDBC.sql("UPDATE saga_element SET value = replace(value, 'town', 'city')")
                    .update();

            sagas.cancel("tour", "a", "");
            sagas.signal("tour", "a", new Approved("boss"));
            assertThat(sent(id)).containsExactly("BookStay.v1");

            JDBC.sql("UPDATE saga_element SET value = replace(value, 'city', 'town')")
                    .update();
            app.getBean(DueSagas.class).scan();
            assertThat(sent(id)).containsExactly("BookStay.v1", "CancelStay.v1");
        });
    }

    @Test
    void aListAboveTheLimitLeavesNoSaga() {
        var tour = Tour.through(
                Collections.nCopies(ForEach.MAX_ELEMENTS + 1, "Rome").toArray(String[]::new));
        application(TOUR).run(app -> {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> app.getBean(Sagas.class).start("tour", "a", tour));

            assertThat(app.getBean(SagaViews.class).get("tour", "a")).isEmpty();
        });
    }

    @Test
    void operatorsSeeTheElementsAndFindTheSagaByTheirStep() {
        application(TOUR)
                .withConfiguration(
                        AutoConfigurations.of(WebMvcAutoConfiguration.class, ValidationAutoConfiguration.class))
                .withPropertyValues("highwater.saga.endpoints.enabled=true")
                .run(app -> {
                    var http = MockMvcTester.from(app);
                    var id = app.getBean(Sagas.class).start("tour", "a", Tour.through("Rome", "Pisa", "Bari"));

                    assertThat(http.get().uri("/sagas/{id}", id)).bodyJson().isLenientlyEqualTo("""
                        {"awaiting": {"step": "stay[0]", "topic": "hotels"},
                         "steps": [
                            {"name": "stay", "kind": "COMPENSATABLE", "elements": [
                                {"first": 0, "last": 1, "state": "IN_FLIGHT"},
                                {"first": 2, "last": 2, "state": "PENDING"}]},
                            {"name": "bus"}, {"name": "pay"}, {"name": "voucher"}]}\
                        """);
                    for (var step : List.of("stay", "stay[1]", "bus")) {
                        assertThat(http.get().uri("/sagas?step={step}", step))
                                .bodyText()
                                .contains(id.toString());
                    }
                    assertThat(http.get().uri("/sagas?step=sta")).bodyText().doesNotContain(id.toString());
                });
    }

    /// Returns a definition whose commands reveal the classes of the values and the order of the options.
    private static <E> SagaDefinition<Mailing> mailing(Class<E> letterType) {
        Exchange<E> post = Exchange.ask(
                "post", ask -> new Order(ask.index() + " " + classOf(((Letter) ask.data()).to())), Done.class);
        Exchange<Mailing> report = Exchange.ask(
                "post",
                ask -> new Order(ask.data().options().keySet() + " "
                        + classOf(ask.data().options().get("id"))),
                Done.class);
        return SagaDefinition.of("mailing", 1, Mailing.class)
                .step(ForEach.of(
                                (Mailing it) -> it.letters().stream()
                                        .map(letterType::cast)
                                        .toList(),
                                letterType)
                        .maxConcurrency(1)
                        .step(Step.retriable("letter", post)))
                .step(Step.retriable("report", report))
                .repliesOn("trip_replies")
                .build();
    }

    private static String classOf(Object value) {
        return value.getClass().getSimpleName();
    }

    /// Replies to the only command of this type that contains the text.
    private static void answer(ApplicationContext app, UUID sagaId, String type, String text, Object reply) {
        var command = JDBC.sql("""
            SELECT id FROM outbox_event WHERE message_key = ? AND type = ? AND strpos(payload, ?) > 0\
            """)
                .params(sagaId.toString(), type, text)
                .query(String.class)
                .single();
        deliver(app, sagaId.toString(), command, List.of(reply));
    }
}
