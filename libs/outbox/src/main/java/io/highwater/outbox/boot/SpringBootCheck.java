package io.highwater.outbox.boot;

import io.highwater.outbox.schema.SetupException;
import org.springframework.boot.SpringBootVersion;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;

/// Ends the start with a sentence under an older Spring Boot, where a missing class would end it later. This class and
/// the [SetupFailureAnalyzer] use only what Spring Boot 3 has, too.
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
