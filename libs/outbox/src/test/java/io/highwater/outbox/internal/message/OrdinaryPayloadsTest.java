package io.highwater.outbox.internal.message;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.highwater.outbox.UndecodableMessageException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.NullUnmarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.annotation.JsonPOJOBuilder;
import tools.jackson.databind.json.JsonMapper;

/// Tests payloads with labelled enums, and payload classes like those that Lombok generates.
@NullUnmarked
@ExtendWith(OutputCaptureExtension.class)
class OrdinaryPayloadsTest {
    private static final PayloadReader STRICT = new PayloadReader(JsonMapper.shared(), true);

    private final PayloadReader lenient = new PayloadReader(JsonMapper.shared());

    enum Currency {
        @JsonProperty("A$")
        AUD("$"),
        CAD("$"),
        USD("$"),
        EUR("€");

        private final String sign;

        Currency(String sign) {
            this.sign = sign;
        }

        @Override
        public String toString() {
            return sign;
        }
    }

    record Price(Currency currency, Map<Currency, Integer> cents) {}

    @ParameterizedTest
    @CsvSource({"AUD, A$", "CAD, $", "USD, USD", "EUR, €"})
    void aConstantKeepsItsLabelUnlessThatIsReadAsAnother(Currency currency, String text) {
        var price = new Price(currency, Map.of(currency, 1));

        var json = new PayloadWriter(JsonMapper.shared(), true).write(price, "Price.v1");

        assertThat(json).isEqualTo("{\"currency\":\"%1$s\",\"cents\":{\"%1$s\":1}}".formatted(text));
        assertThat(read(STRICT, json, Price.class)).isEqualTo(price);
    }

    enum Outcome {
        CANCELED,
        CANCELLED;

        @JsonCreator
        static Outcome of(String text) {
            return Map.of("cancelled", CANCELLED).get(text);
        }

        @Override
        public String toString() {
            return "cancelled";
        }
    }

    @ParameterizedTest
    @EnumSource
    void anEnumThatReadsItselfKeepsItsLabels(Outcome outcome) {
        assertThat(new PayloadWriter(JsonMapper.shared()).write(outcome, "Outcome.v1"))
                .isEqualTo("\"cancelled\"");
    }

    static class WithSetters {
        private String name;
        private long cents;

        public String getPatient() {
            return name;
        }

        public void setPatient(String patient) {
            name = patient;
        }

        public void setCents(long cents) {
            this.cents = cents;
        }

        public int getLength() {
            return name.length();
        }

        long cents() {
            return cents;
        }
    }

    @JsonDeserialize(builder = WithBuilder.Builder.class)
    static final class WithBuilder {
        private final String patient;
        private final long cents;

        private WithBuilder(Builder builder) {
            patient = builder.patient;
            cents = builder.cents;
        }

        public String getPatient() {
            return patient;
        }

        public long getCents() {
            return cents;
        }

        @JsonPOJOBuilder(withPrefix = "")
        static class Builder {
            public String patient;
            public long cents;

            public WithBuilder build() {
                return new WithBuilder(this);
            }
        }
    }

    static class WithConstructor {
        final String patient;
        public long cents;

        @JsonCreator
        WithConstructor(@JsonProperty("patient") String patient) {
            this.patient = patient;
        }
    }

    record Patient(String patient) {}

    record Unwrapped(
            @JsonUnwrapped Patient part, @JsonUnwrapped Amount amount) {}

    static class Amount {
        public long cents;
    }

    @ParameterizedTest
    @ValueSource(classes = {WithSetters.class, WithBuilder.class, WithConstructor.class, Unwrapped.class})
    void aRenamedFieldGetsOneWarningOrIsRefused(Class<?> type, CapturedOutput log) {
        read(STRICT, "{'patient': null, 'cents': 0}", type);

        for (var field : List.of("patient", "cents", "patient")) {
            var renamed = "{'patient': 'ann', 'cents': 5}".replace(field, "other");

            assertThat(read(lenient, renamed, type)).isInstanceOf(type);
            assertRefused(renamed, type, "Visit.v1." + field + " is missing");
        }
        assertThat(log).containsOnlyOnce("patient is missing").containsOnlyOnce("cents is missing");
    }

    @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
    record Nested(Map<String, Patient> byRoom, Optional<Amount> amount, Patient[] waiting, Set<String> tags) {}

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        'byRoom': {'a': {}}, 'amount': null, 'waiting': [], 'tags': []   | byRoom.*.patient is missing
        'byRoom': {}, 'amount': {}, 'waiting': [], 'tags': []            | amount.cents is missing
        'byRoom': {}, 'amount': null, 'waiting': [{}], 'tags': []        | waiting.patient is missing
        'byRoom': {}, 'amount': null, 'waiting': [], 'tags': ['a', 'a']  | tags loses its duplicates
        """)
    void theRulesReachIntoEveryContainer(String fields, String problem) {
        assertThat(read(lenient, "{" + fields + "}", Nested.class)).isNotNull();
        assertRefused("{" + fields + "}", Nested.class, "Visit.v1." + problem);
    }

    static class Account {
        public String owner;
        public Set<UUID> cards;
        private boolean isActive;

        public boolean isActive() {
            return isActive;
        }

        public void setActive(boolean active) {
            isActive = active;
        }
    }

    @Test
    void noProblemHidesAnother(CapturedOutput log) {
        var card = "'0000000A-0000-0000-0000-000000000000'";

        read(lenient, "{'name': 'ann', 'enabled': true, 'cards': [" + card + ", " + card + "]}", Account.class);

        assertThat(log).contains("owner is missing", "active is missing", "cards loses its duplicates");
    }

    @NullMarked
    record Remark(String text, @Nullable String author) {
        public String getText() {
            return String.valueOf(text);
        }

        public String getAuthor() {
            return Objects.requireNonNull(author);
        }
    }

    @Test
    void aRecordIsJudgedByItsAccessorsAndNotByItsGetters() {
        assertThat(read(STRICT, "{'text': 'a'}", Remark.class)).isEqualTo(new Remark("a", null));
        assertRefused("{'author': 'ann'}", Remark.class, "Visit.v1.text is missing");
    }

    static class Tolerant {
        public @Nullable String note;
        public int retries = 3;
        public Integer zero = 0;
        public Optional<String> title;

        @JsonAlias("old")
        public String renamed;

        @JsonInclude(JsonInclude.Include.NON_NULL)
        public String omitted;

        @JsonInclude(JsonInclude.Include.NON_DEFAULT)
        public boolean urgent;

        @JsonProperty(access = JsonProperty.Access.READ_ONLY)
        public String shown;

        String cache;
    }

    @Test
    void whatHasADefaultOrIsDeclaredOptionalMayBeAbsent() {
        assertThat(read(STRICT, "{}", Tolerant.class)).hasFieldOrPropertyWithValue("retries", 3);
    }

    @NullMarked
    static class Marked {
        public String patient = "";
    }

    @Test
    void aNullMarkedClassTakesNoNull() {
        assertThat(read(lenient, "{'patient': null}", Marked.class)).isNotNull();
        assertRefused("{'patient': null}", Marked.class, "Visit.v1.patient is missing");
    }

    private static void assertRefused(String json, Class<?> type, String problem) {
        assertThatExceptionOfType(UndecodableMessageException.class)
                .isThrownBy(() -> read(STRICT, json, type))
                .withMessage(problem);
    }

    private static Object read(PayloadReader reader, String singleQuoted, Class<?> type) {
        return reader.read(singleQuoted.replace('\'', '"').getBytes(UTF_8), "Visit.v1", type);
    }
}
