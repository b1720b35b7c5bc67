package io.highwater.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// Runs two light platforms as tenants on the three brokers of a secured platform. All use the same topic names, group
/// ids and transactional ids.
class TenantTrials {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final Pattern PASSWORD = Pattern.compile("password of \\S+: (\\w+)");

    private final Path folder = Platform.emptyFolder("tenants");

    @Test
    void bothPassTheDemoAndOneOutlivesTheOther() {
        try (var host = Platform.stopped(folder.resolve("host"), 8_000, Map.of())) {
            host.up("--light", "--secure", "--no-class-archives");
            try (var red = startAsTenant(host, "red", 8_300);
                    var blue = startAsTenant(host, "blue", 8_600)) {
                for (Platform platform : List.of(red, blue, host)) {
                    succeed(platform, "demo");
                }
                // Reconciliation would report an order of another platform in a platform's topics.
                for (Platform platform : List.of(red, blue, host)) {
                    succeed(platform, "reconcile");
                }

                succeed(host, "tenant", "delete", "red", "--yes");

                succeed(blue, "demo");
            }
        }
    }

    private Platform startAsTenant(Platform host, String name, int portOffset) {
        String created = succeed(host, "tenant", "create", name, "--admin", name, "--new-passwords");
        var environment = new HashMap<>(Map.of(
                "HIGHWATER_BOOTSTRAP_SERVERS", host.directory().ports().effectiveBootstrapServers(),
                "HIGHWATER_KAFKA_USERNAME", name,
                "HIGHWATER_KAFKA_PASSWORD",
                        PASSWORD.matcher(created)
                                .results()
                                .findFirst()
                                .orElseThrow()
                                .group(1)));
        host.directory().secrets().kafkaLogin().forEach((key, value) -> {
            if (key.startsWith("ssl.truststore.")) {
                environment.put("HIGHWATER_KAFKA_" + key.replace('.', '_').toUpperCase(Locale.ROOT), value);
            }
        });
        var platform = Platform.stopped(folder.resolve(name), portOffset, environment);
        platform.up("--light", "--no-class-archives");
        return platform;
    }

    private static String succeed(Platform platform, String... command) {
        Platform.Result result = platform.runner(TIMEOUT, command);
        assertThat(result.exitCode()).as(result.output()).isZero();
        return result.output();
    }
}
