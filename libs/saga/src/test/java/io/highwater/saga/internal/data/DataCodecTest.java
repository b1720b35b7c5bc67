package io.highwater.saga.internal.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.highwater.saga.internal.store.ExactData;
import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TimeZone;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.json.JsonMapper;

class DataCodecTest {
    private static final ZonedDateTime TOKYO = ZonedDateTime.parse("2030-05-02T07:30:00.123456789+09:00[Asia/Tokyo]");
    private static final SagaJson JSON = new SagaJson(JsonMapper.shared());
    private static final SagaJson LOSSY_SETTINGS = new SagaJson(JsonMapper.builder()
            .defaultTimeZone(TimeZone.getTimeZone("America/Lima"))
            .enable(DateTimeFeature.WRITE_DATES_AS_TIMESTAMPS)
            .propertyNamingStrategy(PropertyNamingStrategies.UPPER_CAMEL_CASE)
            .changeDefaultPropertyInclusion(it -> it.withValueInclusion(JsonInclude.Include.NON_EMPTY))
            .build());

    record Times(
            ZonedDateTime zoned, OffsetDateTime offset, Instant instant, Duration duration, Optional<String> note) {}

    record Numbers(List<BigDecimal> decimals, double large, float small, long whole) {}

    record Groups(Set<String> set, Map<Integer, String> map, List<String> empty) {}

    record Untyped(Map<String, Object> values) {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME)
    sealed interface Payment {}

    record Card(BigDecimal limit) implements Payment {}

    record Order(Payment payment) {}

    record Unreadable(List<Runnable> tasks) {}

    record Line(String sku) {}

    static class Basket {
        private final List<Long> cents = new ArrayList<>();

        @JsonIgnore
        public String scratch = "";

        public byte[] image = {1};

        public List<Long> getCents() {
            return Collections.unmodifiableList(cents);
        }

        public List<Long> getDoubled() {
            return cents.stream().map(it -> 2 * it).toList();
        }

        Basket with(long price) {
            cents.add(price);
            return this;
        }
    }

    static class GiftBasket extends Basket {}

    record Cart(Set<Basket> baskets) {
        Cart {
            baskets = Set.copyOf(baskets);
        }
    }

    static class Counter {
        private long count;
        private int cached;

        long count() {
            return count;
        }

        int lookups() {
            return ++cached;
        }
    }

    static class Priced {
        public final long cents;
        private final String label;

        @JsonCreator(mode = JsonCreator.Mode.PROPERTIES)
        Priced(long cents) {
            this.cents = cents;
            this.label = cents + " cents";
        }

        public String getLabel() {
            return label;
        }
    }

    static Stream<Object> data() {
        var decimals = Stream.of("19.90", "19.9", "1E+3", "7", "12345678901234567890.123456789")
                .map(BigDecimal::new)
                .toList();
        var untyped = Stream.of(
                5L,
                5,
                (short) 5,
                0.1,
                0.1f,
                1e10,
                'c',
                TOKYO,
                new UUID(1, 2),
                DayOfWeek.MONDAY,
                new Line("a"),
                decimals,
                Map.of("a/b", 5L),
                Map.of("0", 5L));
        return Stream.concat(
                Stream.of(
                        "text",
                        new Times(
                                TOKYO,
                                TOKYO.toOffsetDateTime(),
                                TOKYO.toInstant(),
                                Duration.ofNanos(1),
                                Optional.empty()),
                        new Numbers(decimals, 1e300, 0.1f, Long.MAX_VALUE),
                        new Groups(
                                new LinkedHashSet<>(List.of("z", "a")),
                                new LinkedHashMap<>(new TreeMap<>(Map.of(1, "a", 20, "b")).reversed()),
                                List.of()),
                        new Order(new Card(new BigDecimal("1.50")))),
                untyped.map(value -> new Untyped(Map.of("key", value))));
    }

    @ParameterizedTest
    @MethodSource("data")
    void dataComesBackAsItWas(Object data) {
        for (var mapper : List.of(JSON, LOSSY_SETTINGS)) {
            var codec = new DataCodec<>(mapper, data.getClass());

            Object loaded = codec.read(codec.write(data).stored());

            assertThat(loaded).isEqualTo(data).hasToString(data.toString());
        }
    }

    @Test
    void aClassNeedsNeitherSettersNorEquals() {
        var baskets = LongStream.range(0, 9)
                .mapToObj(price -> new Basket().with(price))
                .collect(Collectors.toSet());
        baskets.forEach(basket -> basket.scratch = "ignored");
        var codec = new DataCodec<>(JSON, Cart.class);

        var loaded = codec.read(codec.write(new Cart(baskets)).stored());

        assertThat(loaded.baskets()).flatMap(Basket::getCents).hasSize(9).contains(8L);
        assertThat(new DataCodec<>(JSON, Priced.class)
                        .write(new Priced(3))
                        .copy()
                        .getLabel())
                .hasToString("3 cents");
    }

    @Test
    void whatWouldBeLostIsRefusedByName() {
        var counter = new Counter();
        counter.count = 3;

        assertThatThrownBy(() -> write(counter)).hasMessageContaining("Counter.count");
        assertThatThrownBy(() -> write(new Cart(Set.of(new GiftBasket()))))
                .hasMessageContainingAll("Cart.baskets[0]", "GiftBasket");
        assertThatThrownBy(() -> write(new Unreadable(List.of(() -> {})))).hasMessageContaining("tasks[]");
    }

    @Test
    void dataBeyondTheLimitIsRefusedUnlessItWasAlreadyStored() {
        var codec = new DataCodec<>(JSON, Line.class);
        var huge = new Line("x".repeat(10_000_000));

        assertThatThrownBy(() -> codec.write(huge)).hasMessageContaining("10000000 bytes");
        assertThat(codec.update(stored("{'sku': '%s'}".formatted(huge.sku())), huge)
                        .json())
                .hasSize(10_000_010);
    }

    @JsonIgnoreProperties(value = "obsolete", ignoreUnknown = true)
    record Bill(@JsonAlias("coupon") String code, int nights, List<Line> lines) {}

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'code': 'A'}",
                "{'coupon': 'A'}",
                "{'code': 'A', 'obsolete': 1}",
                "{'code': 'A', 'voucher': null}"
            })
    void addedAliasedAndIgnoredFieldsNeedNoMigration(String stored) {
        assertThat(new DataCodec<>(JSON, Bill.class).read(stored(stored)).code())
                .isEqualTo("A");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        {'voucher': 'A', 'nights': 1, 'lines': []}              | voucher
        {'code': 'A', 'nights': 1, 'lines': [{'article': 'a'}]} | lines.article
        {'code': 'A', 'nights': 'two', 'lines': []}             | nights
        {'code': 'A', 'nights': 1.5, 'lines': []}               | nights
        {'code': 'A', 'nights': 9999999999, 'lines': []}        | nights
        """)
    void aStoredValueThatTheClassCannotTakeIsRefused(String stored, String field) {
        assertThatThrownBy(() -> new DataCodec<>(JSON, Bill.class).read(stored(stored)))
                .hasMessageContaining(field);
    }

    @Test
    void aFieldThatTheClassLacksStaysStored() {
        var codec = new DataCodec<>(JSON, Bill.class);
        var stored = stored("{'code': 'A', 'nights': 1, 'lines': [{'sku': 'a', 'size': 'XL'}], 'tip': 1.50}");

        var next = codec.update(stored, new Bill("B", 1, codec.read(stored).lines()));

        assertThat(next.json()).contains("\"B\"", "XL", "1.50");
    }

    @Test
    void onlyDataThatJsonbWouldChangeIsStoredTwice() {
        var codec = new DataCodec<>(JSON, Untyped.class);

        assertThat(Stream.of("plain", 1e10, 5L, "\0", Map.of("a", 1, "b", 2)))
                .map(value -> codec.fitsJsonb(
                        codec.write(new Untyped(Map.of("key", value))).stored()))
                .containsExactly(true, false, false, false, false);
    }

    static class Indexed {
        public final String name;

        @JsonIgnore
        private final Set<String> index = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

        @JsonCreator(mode = JsonCreator.Mode.PROPERTIES)
        Indexed(String name) {
            this.name = name;
            index.add(name);
        }

        public Set<String> getIndex() {
            return index;
        }
    }

    @Test
    void anIgnoredFinalFieldStaysAndABadValueOfAnotherIsRefused() {
        assertThat(new DataCodec<>(JSON, Indexed.class)
                        .write(new Indexed("a"))
                        .copy()
                        .getIndex())
                .isInstanceOf(TreeSet.class);
        assertThatThrownBy(() -> new DataCodec<>(JSON, Basket.class).read(stored("{'cents': [1, 'two']}")))
                .hasMessageContaining("cents[]");
    }

    record Login(
            @JsonProperty(access = JsonProperty.Access.WRITE_ONLY)
            String password) {}

    @Test
    void aDeclaredLossAComparatorAndASetInAnObjectAreRefused() {
        assertThatThrownBy(() -> write(new Login("secret")))
                .hasMessageContaining("Login.password")
                .hasMessageNotContaining("secret");
        assertThatThrownBy(() -> write(new Untyped(new TreeMap<>(String.CASE_INSENSITIVE_ORDER))))
                .hasMessageContaining("Untyped.values is TreeMap");
        assertThatThrownBy(() -> write(new Untyped(Map.of("tags", Set.of("a")))))
                .hasMessageContaining("Untyped.values.*");
    }

    record Extended(String code, List<String> extras) {
        public int getExtraCount() {
            return extras.size();
        }
    }

    @Test
    void aGetterThatThrowsForAnAddedFieldNeitherStrandsNorHidesARename() {
        var codec = new DataCodec<>(JSON, Extended.class);

        assertThat(codec.read(stored("{'code': 'A'}")).code()).isEqualTo("A");
        assertThatThrownBy(() -> codec.read(stored("{'voucher': 'A'}"))).hasMessageContaining("[voucher]");
        assertThatThrownBy(() -> codec.readMessage("{\"voucher\": \"A\"}")).hasMessageContaining("[voucher]");
    }

    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Stay(
            ZonedDateTime arrival, Object price, @Nullable String note) {}

    @Test
    void dataOfAnEarlierReleaseIsReadAsThatDid() {
        var inTokyo = new SagaJson(JsonMapper.builder()
                .defaultTimeZone(TimeZone.getTimeZone(TOKYO.getZone()))
                .build());
        var text = stored("{'arrival': '%s', 'price': 19.9, 'gone': 1}".formatted(TOKYO.toOffsetDateTime()))
                .json();

        assertThat(new DataCodec<>(inTokyo, Stay.class).read(new ExactData(text, Map.of(), true)))
                .isEqualTo(new Stay(TOKYO, 19.9, null));
    }

    @Test
    void aRecordInAnObjectIsFoundOnAThreadWithAnotherClassLoader() throws Exception {
        var data = new Untyped(Map.of("line", new Line("a")));
        var copying = new FutureTask<>(
                () -> new DataCodec<>(JSON, Untyped.class).write(data).copy());
        var thread = new Thread(copying);
        thread.setContextClassLoader(ClassLoader.getPlatformClassLoader());

        thread.start();

        assertThat(copying.get()).isEqualTo(data);
    }

    private void write(Object data) {
        new DataCodec<>(JSON, data.getClass()).write(data);
    }

    private static ExactData stored(String singleQuoted) {
        return new ExactData(singleQuoted.replace('\'', '"'));
    }
}
