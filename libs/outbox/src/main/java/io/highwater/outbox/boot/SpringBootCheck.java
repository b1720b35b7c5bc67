package io.highwater.outbox.boot;

import io.highwater.outbox.schema.SetupException;
import org.springframework.boot.SpringBootVersion;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.StringUtils;

/// Fails startup with a clear message on another Spring Boot, instead of with a missing class later. This class and
/// the [SetupFailureAnalyzer] use only APIs that also exist in Spring Boot 3.
final class SpringBootCheck implements ApplicationContextInitializer<ConfigurableApplicationContext> {
    private static final int MAJOR = 4;
    private static final int OLDEST_MINOR = 1;

    @Override
    public void initialize(ConfigurableApplicationContext context) {
        require(SpringBootVersion.getVersion());
    }

    static void require(String version) {
        var parts = StringUtils.delimitedListToStringArray(version, ".");
        if (Integer.parseInt(parts[0]) != MAJOR || Integer.parseInt(parts[1]) < OLDEST_MINOR) {
            throw new SetupException(
                    "Highwater's libraries need Spring Boot %1$s.%2$s or a later %1$s.x, but this application has Spring Boot %3$s."
                            .formatted(MAJOR, OLDEST_MINOR, version));
        }
    }
}
