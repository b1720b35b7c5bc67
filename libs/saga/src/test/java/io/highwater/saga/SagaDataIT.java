package io.highwater.saga;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.contracts.MessageType;
import io.highwater.saga.engine.SagaDefinition;
import io.highwater.saga.engine.Step;
import io.highwater.saga.engine.TimelineEntry;
import io.highwater.saga.engine.TripSaga.Approved;
import io.highwater.saga.store.SagaViews;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.validation.autoconfigure.ValidationAutoConfiguration;
import org.springframework.boot.webmvc.autoconfigure.WebMvcAutoConfiguration;
import org.springframework.http.MediaType;
import org.springframework.test.web.servlet.assertj.MockMvcTester;

@Tag("full")
class SagaDataIT extends BareApplication {
    record Before(@Nullable String voucher, Map<String, Object> extras) {}

    record After(@Nullable String code, Map<String, Object> extras) {}

    @MessageType("Granted.v1")
    record Granted(BigDecimal amount) {}

    private final List<Object> seen = new CopyOnWriteArrayList<>();

    @Test
    void aStepSeesWhatWasGivenUnlessTheColumnWasEdited() {
        var tokyo = ZonedDateTime.parse("2030-05-02T07:30+09:00[Asia/Tokyo]");
        var given = new Before("\0", new TreeMap<>(Map.of("arrival", tokyo, "n", 5L, "sum", new BigDecimal("1E+3"))));
        application(waiting(Before.class).build()).run(app -> {
            var sagas = app.getBean(Sagas.class);
            List.of("a", "b").forEach(key -> sagas.start("bill", key, given));
            JDBC.sql("UPDATE saga_instance SET data = '{\"extras\": {}}' WHERE business_key = 'b'")
                    .update();

            List.of("a", "b").forEach(key -> sagas.signal("bill", key, new Approved("boss")));

            assertThat(seen)
                    .containsExactly(given, new Before(null, Map.of()))
                    .first()
                    .hasToString(given.toString());
        });
    }

    @Test
    void aRenamedFieldOfAnySagaNeedsAMigration() {
        application(waiting(Before.class).build()).run(app -> {
            app.getBean(Sagas.class).start("bill", "oldest", new Before(null, Map.of()));
            app.getBean(Sagas.class).start("bill", "a", new Before("HALF", Map.of("n", 5L)));
        });
        var migrating = waiting(After.class).migrateData(data -> {
            if (data.has("voucher")) {
                data.set("code", data.remove("voucher"));
            }
        });

        assertRefused(application(waiting(After.class).build()), "stored [voucher], and no value for its new [code]");
        application(migrating.build()).run(app -> app.getBean(Sagas.class).signal("bill", "a", new Approved("boss")));

        assertThat(seen).containsExactly(new After("HALF", Map.of("n", 5L)));
    }

    @Test
    void anOperatorSendsASignalAndReadsTheData() {
        var grant = Step.<Granted>waitFor("grant", Granted.class, Duration.ofDays(1))
                .onMessage(
                        Granted.class,
                        (_, granted) -> new Granted(granted.amount().setScale(2, RoundingMode.UNNECESSARY)));
        application(SagaDefinition.of("bill", 1, Granted.class).step(grant).build())
                .withConfiguration(
                        AutoConfigurations.of(WebMvcAutoConfiguration.class, ValidationAutoConfiguration.class))
                .withPropertyValues("highwater.saga.endpoints.enabled=true")
                .run(app -> {
                    var http = MockMvcTester.from(app);
                    var id = app.getBean(Sagas.class).start("bill", "a", new Granted(BigDecimal.ZERO));

                    assertThat(http.get().uri("/sagas/" + id))
                            .bodyJson()
                            .isLenientlyEqualTo("{signals: ['Granted.v1']}");
                    assertThat(signal(http, id, "null"))
                            .hasStatus(400)
                            .bodyText()
                            .contains("amount is missing");
                    assertThat(signal(http, id, "0.001"))
                            .hasStatus(409)
                            .bodyText()
                            .contains("Rounding");
                    assertThat(signal(http, id, "12345678901234567890.10")).hasStatusOk();
                    assertThat(signal(http, id, "1")).hasStatus(409);
                    assertThat(signal(http, new UUID(0, 1), "1")).hasStatus(404);

                    assertThat(http.get().uri("/sagas/{id}/data", id))
                            .bodyText()
                            .contains("{\"amount\": 12345678901234567890.10}");
                    assertThat(app.getBean(SagaViews.class).timeline(id))
                            .filteredOn(TimelineEntry::actor, "olga")
                            .extracting(TimelineEntry::detail)
                            .containsExactly("Granted: by phone");
                });
    }

    private static MockMvcTester.MockMvcRequestBuilder signal(MockMvcTester http, UUID id, String amount) {
        return http.post()
                .uri("/sagas/{id}/signal", id)
                .principal(() -> "olga")
                .contentType(MediaType.APPLICATION_JSON)
                .content("""
            {"type": "Granted.v1", "message": {"amount": %s}, "reason": "by phone", "operator": "someone else"}
            """.formatted(amount));
    }

    private <D> SagaDefinition.Builder<D> waiting(Class<D> data) {
        return SagaDefinition.of("bill", 1, data)
                .step(Step.waitFor("approval", Approved.class, Duration.ofDays(1)))
                .step(Step.<D>waitFor("pause", Duration.ofDays(1)).onlyIf(seen::add));
    }
}
