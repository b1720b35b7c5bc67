package io.highwater.broker.server.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.re2j.Pattern;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClientPatternTest {
    @Test
    void ordinaryExpressionsAreTaken() {
        var uuid = "[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}";
        var list = IntStream.range(0, 1_000)
                .mapToObj("(^tenant-%s\\.orders)"::formatted)
                .collect(Collectors.joining("|"));

        Map.of(
                        "tenant\\.(\\w|-){1,63}\\.orders\\.v[0-9]+",
                        "tenant.a-b.orders.v1",
                        "cdc(\\.[a-z_]{1,63}){1,10}(-retry-[0-9]+){0,5}",
                        "cdc.shop.orders-retry-1",
                        "([a-z]|[0-9]|\\.|_|-){1,249}",
                        "a".repeat(249),
                        "(^a%1$s)|(^b%1$s)|(^c%1$s)".formatted(uuid),
                        "c" + new UUID(1, 2),
                        list,
                        "tenant-999.orders")
                .forEach((expression, name) -> assertThat(
                                ClientPattern.compile(expression).orElseThrow())
                        .accepts(name)
                        .rejects("OTHER"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "((a{999}){999}){999}",
                "a{999}(?i){999}",
                "a{999}\\Q\\E{999}",
                "(a{999}[(]){999}",
                "(a{999}\\(){999}",
                "(a{999}[^][:alpha:](]){999,}",
                "(a{999}[!-\\x41-[:alpha:](]){999}"
            })
    void repetitionsThatMultiplyAreRefused(String expression) {
        assertThat(ClientPattern.flaw(expression).orElseThrow()).contains("written out");
    }

    @Test
    void noProgramIsMuchLargerThanTheSizeOfItsExpression() {
        var parts = List.of(
                "a a ( ( ) ) (?: (?i) | * ? {9} {2,9} {9,} {0} { [ ] ^ - [:alpha:] \\ \\Q \\E \\d \\x{41}".split(" "));
        var random = new SplittableRandom(1);
        for (int round = 0; round < 20_000; round++) {
            var expression = random.ints(random.nextInt(1, 10), 0, parts.size())
                    .mapToObj(parts::get)
                    .collect(Collectors.joining());
            if (ClientPattern.flaw(expression).isEmpty()) {
                assertThat((long) Pattern.compile(expression).programSize())
                        .as(expression)
                        .isLessThanOrEqualTo(3 * PatternSize.of(expression) + 3);
            }
        }
    }
}
