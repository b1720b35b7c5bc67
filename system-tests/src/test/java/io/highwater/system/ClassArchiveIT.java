package io.highwater.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.runner.shop.ShopServices;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Checks that the running processes use their class archives, because the JVM silently ignores a mismatched one.
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs Linux")
@ExtendWith(PlatformLifecycle.class)
@Tag("full")
class ClassArchiveIT {
    private static final Pattern ARCHIVE = Pattern.compile("/class-archives/([\\w-]+)\\.\\w+\\.jsa");

    private final Platform platform = Platform.secured();

    @ParameterizedTest
    @ValueSource(
            strings = {
                ShopServices.ORDER,
                ShopServices.INVENTORY,
                ShopServices.PAYMENT,
                ShopServices.NOTIFICATION,
                ShopServices.DEAD_LETTER_WORKER
            })
    void afterARestartTheServicesWithJpaShareOneArchive(String service) throws IOException {
        platform.awaitClassArchive();
        // In the full tier, ChaosIT has restarted the service already.
        if (archivesOf(service).isEmpty()) {
            platform.kill(service);
            platform.awaitHealth();
        }

        assertThat(archivesOf(service)).containsExactly("order-service");
    }

    private List<String> archivesOf(String service) throws IOException {
        long pid = platform.directory().handle(service).orElseThrow().pid();
        return ARCHIVE.matcher(Files.readString(Path.of("/proc", Long.toString(pid), "maps")))
                .results()
                .map(mapping -> mapping.group(1))
                .distinct()
                .toList();
    }
}
