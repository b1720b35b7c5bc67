package io.highwater.system;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.highwater.platform.internal.LocalPasswords;
import io.highwater.runner.topology.Ports;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.DriverManager;
import java.util.List;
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
            assertOnlyTheOwnerKnowsThePasswords(platform);
        }
    }

    private static void assertOnlyTheOwnerKnowsThePasswords(Platform platform) throws Exception {
        var pgpass = platform.directory().root().resolve("pgpass");
        var passwords = new LocalPasswords(List.of(pgpass));
        var port = platform.directory().ports().of(Ports.POSTGRES);
        var url = platform.databaseUrl("orders");
        for (var role : List.of("postgres", "orders", "relay")) {
            assertThatThrownBy(() -> DriverManager.getConnection(url, role, role))
                    .hasMessageContaining("password authentication failed");
            var password = passwords.ofPostgres("localhost", Integer.toString(port), role);
            DriverManager.getConnection(url, role, password.orElseThrow()).close();
        }
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(pgpass)))
                .isEqualTo("rw-------");
        try (var redis = new Socket(
                InetAddress.getLoopbackAddress(), platform.directory().ports().of(Ports.REDIS))) {
            redis.getOutputStream().write("PING\r\n".getBytes(UTF_8));
            assertThat(redis.getInputStream().readNBytes(7)).asString(UTF_8).isEqualTo("-NOAUTH");
        }
    }
}
