package io.highwater.broker.log.store;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.Unpooled;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class SystemDiskTest {
    /// The JDK reports a full disk only in the exception message, which comes from the C library.
    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs Linux")
    void whatTheOperatingSystemSaysOfAFullDiskIsUnderstood() {
        // /dev/full fails every write with ENOSPC.
        try (LogFile file = new SystemDisk().open(Path.of("/dev/full"))) {
            assertThatThrownBy(() -> file.write(Unpooled.copyLong(1), 0)).isInstanceOf(DiskFullException.class);
        }
    }
}
