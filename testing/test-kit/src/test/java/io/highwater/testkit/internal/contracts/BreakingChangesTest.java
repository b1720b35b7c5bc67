package io.highwater.testkit.internal.contracts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.NullUnmarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.json.JsonMapper;

class BreakingChangesTest {
    enum Few {
        A
    }

    enum More {
        A,
        B
    }

    record Count(int value) {}

    @NullUnmarked
    record Boxed(Integer value) {}

    record Sparse(
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) int value) {}

    @NullMarked
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Named(int value, @JsonAlias("title") String name) {}

    record Wide(long value) {}

    record Unsure(@Nullable Integer value) {}

    record Maybe(Optional<Integer> value) {}

    record Other(@Nullable Integer amount) {}

    record Noted(int value, @Nullable String note) {
        public int getTwice() {
            return 2 * value;
        }
    }

    record Moment(Instant value) {}

    record Local(LocalDateTime value) {}

    record OfFew(Few value) {}

    record OfMore(More value) {}

    record Counts(List<Count> value) {}

    record Wides(List<Wide> value) {}

    record Distinct(Set<Count> value) {}

    record ByFew(Map<Few, Count> value) {}

    record ByMore(Map<More, Wide> value) {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
    @JsonSubTypes(@JsonSubTypes.Type(value = Cash.class, name = "cash"))
    interface Payment {}

    record Cash(int cents) implements Payment {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
    @JsonSubTypes({
        @JsonSubTypes.Type(value = Coins.class, name = "cash"),
        @JsonSubTypes.Type(value = Card.class, name = "card")
    })
    interface Tender {}

    record Coins(long cents) implements Tender {}

    record Card() implements Tender {}

    record Paid(List<Payment> value) {}

    record Tendered(List<Tender> value) {}

    static Stream<Arguments> breaking() {
        return Stream.of(
                arguments(Count.class, Wide.class, "M.value was integer (int32), and is now integer (int64)"),
                arguments(Count.class, Unsure.class, "M.value may now be null"),
                arguments(Maybe.class, Count.class, "M.value now needs a value"),
                arguments(Count.class, Boxed.class, "M.value may now be null"),
                arguments(Boxed.class, Count.class, "M.value now needs a value"),
                arguments(Count.class, Sparse.class, "M.value may now be left out"),
                arguments(Count.class, Named.class, "M.name is new and required"),
                arguments(Unsure.class, Other.class, "M.value is gone"),
                arguments(Moment.class, Local.class, "is now string (local-date-time)"),
                arguments(OfFew.class, OfMore.class, "M.value has gained the constant B"),
                arguments(OfMore.class, OfFew.class, "M.value has lost the constant B"),
                arguments(Counts.class, Wides.class, "M.value[].value was"),
                arguments(Counts.class, Distinct.class, "is now array (set)"),
                arguments(ByFew.class, ByMore.class, "M.value.*.value was"),
                arguments(ByFew.class, ByMore.class, "a key of M.value has gained the constant B"),
                arguments(Paid.class, Tendered.class, "M.value[] has gained the subtype card"),
                arguments(Paid.class, Tendered.class, "M.value[]<cash>.cents was"));
    }

    @ParameterizedTest
    @MethodSource("breaking")
    void aBreakingChangeNamesItsField(Class<?> before, Class<?> after, String expected) {
        assertThat(changes(before, after)).anyMatch(change -> change.contains(expected));
        assertThat(changes(before, before)).isEmpty();
    }

    @Test
    void whatEveryReaderCanReadIsCompatible() {
        assertThat(changes(Unsure.class, Maybe.class)).isEmpty();
        assertThat(changes(Count.class, Noted.class)).isEmpty();
    }

    private static List<String> changes(Class<?> before, Class<?> after) {
        var schemas = new PayloadSchemas(JsonMapper.shared());
        return BreakingChanges.between("M", schemas.of(before), schemas.of(after));
    }
}
