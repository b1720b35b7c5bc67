package io.highwater.outbox.internal.message;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonBackReference;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonManagedReference;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.highwater.outbox.UndecodableMessageException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.NullUnmarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.annotation.JsonPOJOBuilder;
import tools.jackson.databind.json.JsonMapper;

/// Tests payloads with labelled enums, and payload classes like those that Lombok generates.
@NullUnmarked
class OrdinaryPayloadsTest {
    private static final PayloadReader READER = new PayloadReader(JsonMapper.shared());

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

        var json = new PayloadWriter(JsonMapper.shared()).write(price, "Price.v1");

        assertThat(json).isEqualTo("{\"currency\":\"%1$s\",\"cents\":{\"%1$s\":1}}".formatted(text));
        assertThat(read(json, Price.class)).isEqualTo(price);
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

    @Test
    void anEnumThatReadsItselfKeepsItsLabelAndRefusesAConstantThatWouldChange() {
        var writer = new PayloadWriter(JsonMapper.shared());

        assertThat(writer.write(Outcome.CANCELLED, "Outcome.v1")).isEqualTo("\"cancelled\"");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> writer.write(Outcome.CANCELED, "Outcome.v1"))
                .withMessageContaining("give each constant its own label");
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
    void aRenamedFieldIsRefused(Class<?> type) {
        read("{'patient': null, 'cents': 0}", type);

        for (var field : List.of("patient", "cents")) {
            var renamed = "{'patient': 'ann', 'cents': 5}".replace(field, "other");

            assertRefused(renamed, type, field + " is missing");
        }
    }

    @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
    record Nested(Map<String, Patient> byRoom, Optional<Amount> amount, Patient[] waiting, Set<String> tags) {}

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        'byRoom': {'a': {}}, 'amount': null, 'waiting': [], 'tags': []   | byRoom.*.patient is missing
        'byRoom': {}, 'amount': {}, 'waiting': [], 'tags': []            | amount.cents is missing
        'byRoom': {}, 'amount': null, 'waiting': [{}], 'tags': []        | waiting[].patient is missing
        'byRoom': {}, 'amount': null, 'waiting': [], 'tags': ['a', 'a']  | tags loses its duplicates
        """)
    void theRulesReachIntoEveryContainer(String fields, String problem) {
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
    void aFlagIsFoundUnderThePrefixOfItsField() {
        assertRefused("{'owner': 'ann', 'cards': [], 'enabled': true}", Account.class, "Visit.v1.active is missing");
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
        assertThat(read("{'text': 'a'}", Remark.class)).isEqualTo(new Remark("a", null));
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
        assertThat(read("{}", Tolerant.class)).hasFieldOrPropertyWithValue("retries", 3);
    }

    @NullMarked
    static class Marked {
        public String patient = "";
    }

    @Test
    void aNullMarkedClassTakesNoNull() {
        assertRefused("{'patient': null}", Marked.class, "Visit.v1.patient is missing");
    }

    record Prefixed(
            @JsonUnwrapped(prefix = "from_") Patient from,
            @JsonUnwrapped(prefix = "to_") Amount to) {}

    @Test
    void anUnwrappedPartNeedsItsFieldsUnderTheirPrefix() {
        assertThat(read("{'from_patient': null, 'to_cents': 0}", Prefixed.class))
                .isNotNull();
        assertRefused("{'patient': 'ann', 'to_cents': 0}", Prefixed.class, "from_patient is missing");
        assertRefused("{'from_patient': 'ann', 'cents': 1}", Prefixed.class, "to_cents is missing");
    }

    record Ward(List<Patient> patients, List<Amount> amounts) {}

    @Test
    void anotherElementExcusesAnAbsentNullButNoAbsentNumber() {
        assertThat(read("{'patients': [{}, {'patient': 'ann'}], 'amounts': []}", Ward.class))
                .isEqualTo(new Ward(List.of(new Patient(null), new Patient("ann")), List.of()));
        assertRefused("{'patients': [], 'amounts': [{'cents': 1}, {}]}", Ward.class, "amounts[].cents is missing");
    }

    @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME)
    sealed interface Dose {}

    record Pills(int count, String brand) implements Dose {}

    static class Numbers {
        public Byte tiny = 0;
        public Integer whole = 0;
        public Long large = 0L;
        public BigInteger huge = BigInteger.ZERO;
        public Float rough = 0f;
        public Double fine = 0d;
        public long[] many = {};
        public byte[] image = {};
        public @Nullable Object any;
        public @Nullable Dose dose;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        'tiny': 200                                          | tiny
        'tiny': '200'                                        | tiny
        'rough': '1e50'                                      | rough
        'fine': 9007199254740993                             | fine
        'whole': 2.9                                         | whole
        'whole': 3000000000                                  | whole
        'whole': 3e9                                         | whole
        'large': 0.99                                        | large
        'large': 1e999999999                                 | large
        'huge': 0.5                                          | huge
        'rough': 1e39                                        | rough
        'fine': 1e999                                        | fine
        'fine': 1e-999                                       | fine
        'many': [1, 1.5]                                     | many[]
        'dose': {'count': 1.5, 'brand': '', '@type': 'Pills'} | dose.count
        'dose': {'count': 1, '@type': 'Pills'}               | dose.brand
        """)
    void aValueThatItsFieldCannotHoldIsRefused(String field, String path) {
        assertRefused("{" + field + "}", Numbers.class, "Visit.v1." + path);
    }

    @Test
    void aNumberThatFitsIsReadInAnyNotation() {
        var json = "{'whole': 2.0, 'large': 9007199254740993.0, 'fine': -0.0, 'image': [200],"
                + " 'any': [0.1, 19.90, 12345678901234567.8, 1e3]}";

        var numbers = (Numbers) read(json, Numbers.class);

        assertThat(List.<Object>of(numbers.whole, numbers.large, numbers.fine, numbers.image[0]))
                .containsExactly(2, 9007199254740993L, -0.0, (byte) 200);
        assertThat(numbers.any)
                .isEqualTo(List.of(0.1, new BigDecimal("19.90"), new BigDecimal("12345678901234567.8"), 1000.0));
    }

    enum Status {
        OPEN
    }

    static class Folder {
        @JsonManagedReference
        public List<Sheet> sheets = new ArrayList<>();

        private final Status status = Status.OPEN;

        @JsonIgnore
        private int hash;

        public String getStatus() {
            return status.name().toLowerCase(Locale.ROOT);
        }

        int nextHash() {
            return ++hash;
        }
    }

    static class Sheet {
        @JsonBackReference
        public Folder folder;
    }

    @Test
    void whatJacksonLeavesOutOnPurposeIsNoLoss() {
        var folder = new Folder();
        folder.sheets.add(new Sheet());
        folder.nextHash();

        var json = new PayloadWriter(JsonMapper.shared()).write(folder, "Folder.v1");

        var read = (Folder) read(json, Folder.class);
        assertThat(read.sheets.getFirst().folder).isSameAs(read);
    }

    @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME)
    record Reading(Object value) {}

    @Test
    void aBufferedDecimalKeepsItsDigits() {
        assertThat(read("{'value': 0.12345678901234567890, '@type': 'Reading'}", Reading.class))
                .isEqualTo(new Reading(new BigDecimal("0.12345678901234567890")));
    }

    private static void assertRefused(String json, Class<?> type, String problem) {
        assertThatExceptionOfType(UndecodableMessageException.class)
                .isThrownBy(() -> read(json, type))
                .withMessageContaining(problem);
    }

    private static Object read(String singleQuoted, Class<?> type) {
        return READER.read(singleQuoted.replace('\'', '"').getBytes(UTF_8), "Visit.v1", type);
    }
}
