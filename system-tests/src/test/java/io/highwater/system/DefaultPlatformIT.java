package io.highwater.system;

import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests the first `./highwater up`, with one JVM per application. The shared platform has those only after a restart.
@Tag("full")
class DefaultPlatformIT {
    private static final int PORT_OFFSET = 6_000;

    @Test
    void itStartsFromAnEmptyFolderAndShipsAnOrder() throws Exception {
        try (var platform = Platform.stopped(Platform.emptyFolder("default"), PORT_OFFSET, Map.of())) {
            platform.up("--no-class-archives");

            var shop = Shop.of(platform);
            shop.awaitStatus(shop.place("alice", "book", 1), "SHIPPED");
            DemoIT.assertListensOnLoopbackOnly(platform);
        }
    }
}
