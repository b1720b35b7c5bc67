package io.highwater.console.kafka.record;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class PayloadTest {
    @Test
    void aCharacterThatTheLimitCutsDoesNotMakeTextBinary() {
        assertThat(Payload.of("ab€".getBytes(UTF_8), 4)).isEqualTo(new Payload("ab", "text", 5, 2));
    }

    @Test
    void otherEncodingsAndControlCharactersAreHexadecimal() {
        assertThat(Payload.of(new byte[] {'a', (byte) 0xe4}, 100).text()).isEqualTo("61 e4");
        assertThat(Payload.of(new byte[] {0, 1}, 100).text()).isEqualTo("00 01");
    }

    @Test
    void indentingKeepsNumbersAndRepeatedFields() {
        assertThat(indented("{\"a\":1.10,\"a\":1e999}").text()).contains("\"a\" : 1.10,", "\"a\" : 1e999");
    }

    @Test
    void brokenAndDeepJsonStaysAsItIs() {
        for (String text :
                List.of("{\"a\": ", "[1] and more", "[".repeat(2_000), "{\"a\":".repeat(400) + 1 + "}".repeat(400))) {
            assertThat(indented(text).text()).isEqualTo(text);
        }
    }

    private static Payload indented(String text) {
        return Payload.of(text.getBytes(UTF_8), 8_192).indented();
    }
}
