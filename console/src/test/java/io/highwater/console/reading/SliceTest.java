package io.highwater.console.reading;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SliceTest {
    @Test
    void aPageBeyondTheEndIsTheLastOne() {
        var slice = Slice.of(IntStream.range(0, 10_001).boxed().toList(), Integer.MAX_VALUE);

        assertThat(slice.items()).containsExactly(10_000);
        assertThat(slice.previous()).isEqualTo(200);
        assertThat(slice.next()).isZero();
    }
}
