package io.highwater.outbox.internal.message;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.highwater.contracts.MessageType;
import io.highwater.outbox.Envelope;
import io.highwater.outbox.UndecodableMessageException;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.TimeZone;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.NullUnmarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.core.ResolvableType;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;

class PayloadReaderTest {
    private static final String ORDER = "00000000-0000-7000-8000-000000000001";

    private final JsonMapper json = JsonMapper.shared();
    private final PayloadReader reader = new PayloadReader(json);

    @NullMarked
    record OrderLine(String sku, int quantity, long unitPriceCents) {}

    @NullMarked
    @MessageType("OrderPlaced.v1")
    record OrderPlaced(UUID orderId, String userId, List<OrderLine> lines, long totalCents, Instant placedAt) {}

    @Test
    void whatIsWrittenIsRead() {
        var event = new OrderPlaced(
                UUID.fromString(ORDER), "alice", List.of(new OrderLine("book", 2, 1999)), 3998, Instant.EPOCH);

        var read = reader.read(message(json.writeValueAsString(event)), OrderPlaced.class);

        assertThat(read).isEqualTo(event);
    }

    @Test
    void unknownFieldsAreIgnored() {
        var read = reader.read(
                message("{\"name\": \"a\", \"tags\": [], \"count\": 0, \"colour\": {\"red\": 1}}"), Sample.class);

        assertThat(read).isEqualTo(new Sample("a", null, List.of(), 0));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {"tags": [], "count": 1}                  | name is missing
        {"name": null, "tags": [], "count": 1}    | name is missing
        {"name": "a", "count": 1}                 | tags is missing
        {"name": "a", "tags": [null], "count": 1} | tags has a null element
        {"name": "a", "tags": [{}], "count": 1}   | tags[].label is missing
        {"name": "a", "tags": []}                 | count is missing
        {"name": "a", "tags": [], "count": null}  | count is missing
        {"name": "a", "tags": [], "count": "x"}   | int
        {"name": "a", "tags": {}, "count": 1}     | List
        {"name":                                  | end-of-input
        []                                        | Sample
        ''                                        | has no data
        nonsense                                  | nonsense
        """)
    void whatDoesNotFitIsUndecodable(String payload, String complaint) {
        assertThatExceptionOfType(UndecodableMessageException.class)
                .isThrownBy(() -> reader.read(message(payload), Sample.class))
                .withStackTraceContaining(complaint);
    }

    @ParameterizedTest
    @EnumSource(names = {"ALWAYS", "NON_NULL", "NON_EMPTY"})
    void nullsThatNoAnnotationRulesOutAreWrittenAndRead(JsonInclude.Include inclusion) {
        var mapper = json.rebuild()
                .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
                .changeDefaultPropertyInclusion(all -> all.withValueInclusion(inclusion))
                .build();
        var plain = new Plain(null, null, Arrays.asList(null, new Plain("a", null, null)));

        for (var payload : List.of(plain, new Declared(null, Arrays.asList("a", null)))) {
            var text = new PayloadWriter(mapper).write(payload, "Sample.v1");

            assertThat(new PayloadReader(mapper).read(message(text), payload.getClass()))
                    .isEqualTo(payload);
        }
    }

    @Test
    void onlyANullableFieldMayBeAbsent() {
        assertThat(reader.read(message("{\"fullName\": null, \"parts\": []}"), Plain.class))
                .isEqualTo(new Plain(null, null, List.of()));
        assertThatExceptionOfType(UndecodableMessageException.class)
                .isThrownBy(() -> reader.read(message("{\"full_name\": \"a\", \"parts\": []}"), Plain.class))
                .withMessageContaining("fullName");
    }

    @Test
    void eachAbsentFieldIsJudgedByItself() {
        assertThat(reader.read(message("{\"name\": null, \"old\": null}"), Mixed.class))
                .isEqualTo(new Mixed(null, null, null, null, Optional.empty(), List.of()));
        assertThatExceptionOfType(UndecodableMessageException.class)
                .isThrownBy(() -> reader.read(message("{}"), Mixed.class))
                .withMessage("Sample.v1.name is missing");
    }

    @Test
    void neitherTheOrderOfElementsNorADerivedFieldMatters() {
        var read = reader.read(message("""
            {"note": null, "parts": [{"fullName": null, "parts": null},
                {"fullName": "a", "parts": [{"fullName": null, "parts": []}]}]}\
            """), Reversed.class);

        assertThat(read.parts()).extracting(Plain::fullName).containsExactly("a", null);
    }

    @Test
    void aFinalListAndTheOffsetOfATimeArrive() {
        var stay = message("{\"arrival\": \"2030-05-02T07:30+09:00\", \"basket\": {\"cents\": [12000]}}");
        var inUtc = new PayloadReader(
                json.rebuild().defaultTimeZone(TimeZone.getTimeZone("UTC")).build());

        assertThat(reader.read(stay, Stay.class).basket().getCents()).containsExactly(12_000L);
        assertThat(reader.read(stay, Stay.class).arrival()).hasToString("2030-05-02T07:30+09:00");
        assertThat(inUtc.read(stay, Stay.class).arrival()).hasToString("2030-05-01T22:30Z");
    }

    @Test
    void aClassThatWouldLoseAFieldIsRefusedBeforeAnyMessage() {
        var raw =
                ResolvableType.forClassWithGenerics(Changed.class, Object.class).getType();

        assertThatThrownBy(() -> reader.requireReadable(Hidden.class, "Billing"))
                .hasMessageContainingAll("Billing", "Hidden.cents", "transient");
        assertThatThrownBy(() -> reader.requireReadable(Drawing.class, "Billing"))
                .hasMessageContainingAll("Drawing.shape", "@JsonTypeInfo");
        assertThatThrownBy(() -> reader.requireReadable(raw, "Billing"))
                .hasMessageContaining("Changed.after would arrive as a map");
    }

    @Test
    void aHugeValueIsRefusedByItsLimit() {
        assertThatThrownBy(() -> reader.read(message("[" + "0,".repeat(1_000_000) + "0]"), Object.class))
                .hasMessageContaining("1000000 JSON tokens");
    }

    static class Hidden {
        long cents;
    }

    record Changed<T>(T after) {}

    record Stay(ZonedDateTime arrival, Basket basket) {}

    static class Basket {
        private final List<Long> cents = new ArrayList<>();

        public List<Long> getCents() {
            return cents;
        }
    }

    private static Envelope message(String payload) {
        var bytes = payload.getBytes(UTF_8);
        return new Envelope("1", "Sample.v1", "", "", Instant.EPOCH, "1", "", "", "key", bytes, "topic", 0, 0);
    }

    record Sample(String name, @Nullable String note, List<Tag> tags, int count) {}

    @NullUnmarked
    record Plain(String fullName, @Nullable String note, List<Plain> parts) {}

    record Declared(@jakarta.annotation.Nullable String note, List<@Nullable String> words) {}

    @NullUnmarked
    record Mixed(
            String name,
            @JsonInclude(JsonInclude.Include.NON_NULL) String note,
            @JsonIgnore String secret,
            @JsonAlias("old") String renamed,
            Optional<String> title,
            List<String> tags) {
        Mixed {
            tags = tags == null ? List.of() : tags;
        }
    }

    @NullUnmarked
    record Reversed(String note, List<Plain> parts) {
        Reversed {
            parts = parts.reversed();
        }

        public int getNoteLength() {
            return note.length();
        }
    }

    interface Shape {}

    record Drawing(Shape shape) {}

    record Tag(String label) {}
}
