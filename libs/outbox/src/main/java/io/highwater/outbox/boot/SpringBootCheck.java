package io.highwater.outbox.boot;

import io.highwater.outbox.schema.SetupException;
import org.springframework.boot.SpringBootVersion;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;

/// Fails startup with a clear message on an older Spring Boot, instead of with a missing class later. This class and
/// the [SetupFailureAnalyzer] use only APIs that also exist in Spring Boot 3.
final class SpringBootCheck implements ApplicationContextInitializer<ConfigurableApplicationContext> {
    private static final int OLDEST_MAJOR = 4;

    @Override
    public void initialize(ConfigurableApplicationContext context) {
        require(SpringBootVersion.getVersion());
    }

    static void require(String version) {
        if (Integer.parseInt(version.substring(0, version.indexOf('.'))) < OLDEST_MAJOR) {
            throw new SetupException(
                    "Highwater's libraries need Spring Boot %s, but this application has Spring Boot %s."
                            .formatted(OLDEST_MAJOR, version));
        }
    }
}
