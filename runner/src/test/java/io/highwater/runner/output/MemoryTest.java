package io.highwater.runner.output;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class MemoryTest {
    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs Linux")
    void aProcessTakesAtLeastWhatItsHeapHolds() {
        byte[] held = new byte[32 << 20];
        Arrays.fill(held, (byte) 1);

        assertThat(Memory.of(ProcessHandle.current())).isGreaterThan(held.length >> 20);
    }
}
