package io.highwater.outbox.internal.message;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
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
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.annotation.JsonDeserialize;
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
        {"name": "a", "tags": [null], "count": 1} | tags[] is missing
        {"name": "a", "tags": [{}], "count": 1}   | tags[].label is missing
        {"name": "a", "tags": []}                 | null
        {"name": "a", "tags": [], "count": null}  | null
        {"name": "a", "tags": [], "count": "x"}   | int
        {"name": "a", "tags": {}, "count": 1}     | List
        {"name":                                  | end-of-input
        []                                        | Sample
        ''                                        | end-of-input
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
            var text = new PayloadWriter(mapper, true).write(payload, "Sample.v1");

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
    @ExtendWith(OutputCaptureExtension.class)
    void whatCannotBeReadBackIsWrittenWithOneWarningForItsType(CapturedOutput log) {
        var writer = new PayloadWriter(json);

        for (var round = 0; round < 2; round++) {
            assertThat(writer.write(new Drawing(new Circle(1)), "Drawing.v1")).contains("radius");
            assertThat(writer.write(new Label("a"), "Label.v1")).contains("text");
            writer.write(new Circle(1), "Circle.v1");
        }

        assertThat(log)
                .containsOnlyOnce("Drawing.v1 is published")
                .containsOnlyOnce("Label.v1 is published")
                .doesNotContain("Circle.v1");
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void onRequestItIsRefusedOrNotChecked(CapturedOutput log) {
        var payload = new Drawing(new Circle(1));

        assertThatIllegalArgumentException()
                .isThrownBy(() -> new PayloadWriter(json, true).write(payload, "Drawing.v1"))
                .withMessageContaining("Shape");
        assertThat(new PayloadWriter(json, false).write(payload, "Drawing.v1")).contains("radius");
        assertThat(log).doesNotContain("Drawing.v1");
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
    @ExtendWith(OutputCaptureExtension.class)
    void aValueThatWouldArriveChangedIsNamedOnce(CapturedOutput log) {
        var writer = new PayloadWriter(json, true);
        var tokyo = ZonedDateTime.parse("2030-05-02T07:30+09:00[Asia/Tokyo]");

        writer.write(new Stay(tokyo.withFixedOffsetZone(), new Basket()), "Offset.v1");
        writer.write(new Stay(tokyo, new Basket()), "Stay.v1");

        assertThat(writer.write(new Stay(tokyo, new Basket()), "Stay.v1")).doesNotContain("Asia");
        assertThat(log).containsOnlyOnce("Stay.arrival").doesNotContain("Offset.v1");
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void aComparisonThatThrowsDoesNotRefuseThePayload(CapturedOutput log) {
        var parcel = new Parcel();
        parcel.labels = List.of("fragile");

        assertThat(new PayloadWriter(json, true).write(parcel, "Parcel.v1")).isEqualTo("{}");
        assertThat(log).contains("Parcel.v1 is published");
    }

    static class Parcel {
        private List<String> labels;

        List<String> labels() {
            return List.copyOf(labels);
        }
    }

    record Stay(ZonedDateTime arrival, Basket basket) {}

    static class Basket {
        private final List<Long> cents = new ArrayList<>();

        public List<Long> getCents() {
            return cents;
        }
    }

    @JsonDeserialize(using = NeverRead.class)
    record Label(String text) {}

    static class NeverRead extends ValueDeserializer<Label> {
        @Override
        public Label deserialize(JsonParser parser, DeserializationContext context) {
            throw new UnsupportedOperationException();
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
    record Reversed(
            String note, List<Plain> parts, @JsonUnwrapped Plain more) {
        Reversed {
            parts = parts.reversed();
        }

        public int getNoteLength() {
            return note.length();
        }
    }

    interface Shape {}

    record Circle(int radius) implements Shape {}

    record Drawing(Shape shape) {}

    record Tag(String label) {}
}
