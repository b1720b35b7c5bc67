package io.highwater.saga.internal.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.JsonValue;
import io.highwater.saga.internal.store.ExactData;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.annotation.JsonPOJOBuilder;
import tools.jackson.databind.json.JsonMapper;

/// Tests saga data in enums with labels, and in classes that are not plain records.
@ExtendWith(OutputCaptureExtension.class)
class OrdinaryClassesTest {
    private static final SagaJson STRICT = new SagaJson(JsonMapper.shared(), true);

    private final SagaJson lenient = new SagaJson(JsonMapper.shared(), false);

    enum Currency {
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

    record Invoice(Currency currency, Map<Currency, Integer> rates, Object untyped) {}

    @ParameterizedTest
    @EnumSource
    void aConstantIsKeptWhateverItsLabel(Currency currency) {
        var invoice = new Invoice(currency, Map.of(Currency.CAD, 1, Currency.USD, 2), currency);
        var codec = new DataCodec<>(STRICT, Invoice.class);

        assertThat(codec.read(codec.write(invoice).stored())).isEqualTo(invoice);
    }

    @Test
    void storedLabelsAreReadAsBefore() {
        var stored = stored("{'currency': '€', 'rates': {'$': 1}, 'untyped': 0}");

        assertThat(new DataCodec<>(STRICT, Invoice.class).read(stored))
                .isEqualTo(new Invoice(Currency.EUR, Map.of(Currency.CAD, 1), 0));
    }

    enum Unit {
        MILE,
        METRE;

        @JsonValue
        @Override
        public String toString() {
            return "m";
        }
    }

    record Rule(List<Unit> units, Pattern pattern) {}

    @Test
    void aValueThatOnlyPrintsTheSameIsFound() {
        var codec = new DataCodec<>(STRICT, Rule.class);

        assertThatThrownBy(() -> codec.write(new Rule(List.of(Unit.values()), Pattern.compile("a"))))
                .hasMessageContaining("Rule.units[1]");
        assertThatThrownBy(() -> codec.write(new Rule(List.of(), Pattern.compile("a", Pattern.CASE_INSENSITIVE))))
                .hasMessageContaining("Rule.pattern");
    }

    record Line(String sku) {}

    record Basket(Set<String> tags, Set<Line> lines) {}

    @ParameterizedTest
    @ValueSource(strings = {"{'tags': ['a', 'a'], 'lines': []}", "{'tags': [], 'lines': [{'sku': 'a'}, {'sku': 'a'}]}"})
    void aStoredListWhoseDuplicatesASetDropsIsFound(String stored, CapturedOutput log) {
        new DataCodec<>(lenient, Basket.class).read(stored(stored));

        assertThat(log).contains("as another value");
        assertThatThrownBy(() -> new DataCodec<>(STRICT, Basket.class).read(stored(stored)))
                .hasMessageContaining("as another value");
    }

    record Patient(String patient) {}

    @JsonIgnoreProperties(ignoreUnknown = true)
    static class WithSetter {
        private String patient;

        public String getPatient() {
            return patient;
        }

        public void setPatient(String patient) {
            this.patient = patient;
        }
    }

    @JsonDeserialize(builder = WithBuilder.Builder.class)
    static final class WithBuilder {
        private final String patient;

        private WithBuilder(Builder builder) {
            patient = builder.patient;
        }

        public String getPatient() {
            return patient;
        }

        @JsonPOJOBuilder(withPrefix = "")
        @JsonIgnoreProperties(ignoreUnknown = true)
        static class Builder {
            private String patient;

            public Builder patient(String name) {
                patient = name;
                return this;
            }

            public WithBuilder build() {
                return new WithBuilder(this);
            }
        }
    }

    record UnwrappedInRecord(@JsonUnwrapped Patient part) {}

    record UnwrappedBuilder(@JsonUnwrapped WithBuilder part) {}

    static class UnwrappedInClass {
        @JsonUnwrapped
        public WithSetter part;
    }

    @JsonDeserialize(builder = UnwrappedInBuilder.Builder.class)
    record UnwrappedInBuilder(@JsonUnwrapped Patient part) {
        static class Builder {
            @JsonUnwrapped
            public Patient part;

            public UnwrappedInBuilder build() {
                return new UnwrappedInBuilder(part);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {WithSetter.class, UnwrappedInClass.class, UnwrappedInBuilder.class})
    void aRenamedFieldIsRefused(Class<?> type) {
        assertThatThrownBy(() -> new DataCodec<>(lenient, type).read(stored("{'name': 'ann'}")))
                .hasMessageContainingAll("[name]", "[patient]");
    }

    @ParameterizedTest
    @ValueSource(classes = {WithBuilder.class, UnwrappedInRecord.class, UnwrappedBuilder.class})
    void aRenamedFieldThatEarlierReleasesTookGetsAWarningAndStaysStored(Class<?> type, CapturedOutput log) {
        var renamed = stored("{'name': 'ann', 'age': 7}");
        var codec = new DataCodec<>(lenient, type);
        var strict = new DataCodec<>(STRICT, type);

        assertThat(codec.update(renamed, codec.read(renamed)).json()).contains("ann", "7");

        assertThat(log).contains("[name, age]");
        assertThatThrownBy(() -> strict.read(renamed)).hasMessageContaining("[name, age]");
        assertThat(strict.write(strict.read(stored("{'patient': 'ann'}")))
                        .stored()
                        .json())
                .contains("ann");
    }

    record Labelled(@JsonUnwrapped Patient part) {
        public String getLabel() {
            return "visit";
        }
    }

    record Booking(String customer, Labelled visit) {}

    @Test
    void aComputedFieldBesideAnUnwrappedPartExcusesNoOtherRename() {
        var stored = stored("{'visit': {'patient': 'ann', 'label': 'visit'}, 'client': 'bob'}");

        assertThatThrownBy(() -> new DataCodec<>(lenient, Booking.class).read(stored))
                .hasMessageContaining("[client]");
    }

    @JsonIgnoreProperties(value = "expired", allowGetters = true)
    record Offer(String code) {
        public boolean isExpired() {
            return true;
        }
    }

    @JsonFormat(shape = JsonFormat.Shape.ARRAY)
    record Point(int x, int y) {}

    @Test
    void whatAClassPassesOverIsStillRead() {
        assertThat(new DataCodec<>(STRICT, Offer.class).read(stored("{'code': 'a', 'expired': false}")))
                .isEqualTo(new Offer("a"));
        assertThat(new DataCodec<>(lenient, Point.class).read(stored("[1, 2, 3]")))
                .isEqualTo(new Point(1, 2));
    }

    @Test
    void aValueThatABuilderAltersIsFound() {
        assertThatThrownBy(() -> new DataCodec<>(STRICT, WithBuilder.class).read(stored("{'patient': 7}")))
                .hasMessageContaining("[patient] as another value");
    }

    private static ExactData stored(String singleQuoted) {
        return new ExactData(singleQuoted.replace('\'', '"'));
    }
}
