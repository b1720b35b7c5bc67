package io.highwater.saga.internal.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonAlias;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.annotation.JsonPOJOBuilder;
import tools.jackson.databind.json.JsonMapper;

/// Tests saga data in enums with labels, and in classes that are not plain records.
class OrdinaryClassesTest {
    private static final SagaJson JSON = new SagaJson(JsonMapper.shared());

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
        var codec = new DataCodec<>(JSON, Invoice.class);

        assertThat(codec.read(codec.write(invoice).stored())).isEqualTo(invoice);
    }

    @Test
    void storedLabelsAreReadAsBefore() {
        var stored = stored("{'currency': '€', 'rates': {'$': 1}, 'untyped': 0}");

        assertThat(new DataCodec<>(JSON, Invoice.class).read(stored))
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
        var codec = new DataCodec<>(JSON, Rule.class);

        assertThatThrownBy(() -> codec.write(new Rule(List.of(Unit.values()), Pattern.compile("a"))))
                .hasMessageContaining("Rule.units[1]");
        assertThatThrownBy(() -> codec.write(new Rule(List.of(), Pattern.compile("a", Pattern.CASE_INSENSITIVE))))
                .hasMessageContaining("Rule.pattern");
    }

    record Line(String sku) {}

    record Basket(Set<String> tags, Set<Line> lines) {}

    @ParameterizedTest
    @ValueSource(strings = {"{'tags': ['a', 'a'], 'lines': []}", "{'tags': [], 'lines': [{'sku': 'a'}, {'sku': 'a'}]}"})
    void aStoredListWhoseDuplicatesASetDropsIsRefused(String stored) {
        assertThatThrownBy(() -> new DataCodec<>(JSON, Basket.class).read(stored(stored)))
                .hasMessageContaining("loses its duplicates");
    }

    enum Size {
        @JsonAlias("BIG")
        LARGE
    }

    record Shirt(Size size) {}

    @Test
    void aRenamedConstantIsReadByItsAlias() {
        assertThat(new DataCodec<>(JSON, Shirt.class).read(stored("{'size': 'BIG'}")))
                .isEqualTo(new Shirt(Size.LARGE));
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
    @ValueSource(
            classes = {
                WithSetter.class,
                UnwrappedInClass.class,
                UnwrappedInBuilder.class,
                WithBuilder.class,
                UnwrappedInRecord.class,
                UnwrappedBuilder.class
            })
    void aRenamedFieldIsRefused(Class<?> type) {
        assertThatThrownBy(() -> new DataCodec<>(JSON, type).read(stored("{'name': 'ann'}")))
                .hasMessageContainingAll("[name]", "[patient]");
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

        assertThatThrownBy(() -> new DataCodec<>(JSON, Booking.class).read(stored))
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
        assertThat(new DataCodec<>(JSON, Offer.class).read(stored("{'code': 'a', 'expired': false}")))
                .isEqualTo(new Offer("a"));
        assertThat(new DataCodec<>(JSON, Point.class).read(stored("[1, 2]"))).isEqualTo(new Point(1, 2));
    }

    @Test
    void aValueThatABuilderAltersIsFound() {
        assertThatThrownBy(() -> new DataCodec<>(JSON, WithBuilder.class).read(stored("{'patient': 7}")))
                .hasMessageContaining("[patient] as another value");
    }

    private static ExactData stored(String singleQuoted) {
        return new ExactData(singleQuoted.replace('\'', '"'));
    }
}
