package io.highwater.host;

import ch.qos.logback.classic.Level;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.logging.LogFile;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingInitializationContext;
import org.springframework.boot.logging.LoggingSystem;

/// A logging system that configures one application's log instead of the JVM's. Spring Boot instantiates it by class
/// name, on the thread that starts the application.
final class HostedLoggingSystem extends LoggingSystem {
    /// Spring Boot's default log levels for Tomcat and Hibernate Validator.
    private static final Map<String, LogLevel> QUIET = Map.of(
            "org.apache.catalina.startup.DigesterFactory", LogLevel.ERROR,
            "org.apache.catalina.util.LifecycleBase", LogLevel.ERROR,
            "org.apache.coyote.http11.Http11NioProtocol", LogLevel.WARN,
            "org.hibernate.validator.internal.util.Version", LogLevel.WARN);

    private final ApplicationLog log = LogRouter.current();

    HostedLoggingSystem(ClassLoader unused) {}

    @Override
    public void beforeInitialize() {
        QUIET.forEach(this::setLogLevel);
    }

    @Override
    public void initialize(
            LoggingInitializationContext context, @Nullable String configLocation, @Nullable LogFile logFile) {
        log.formatAs(Objects.requireNonNull(context.getEnvironment()));
    }

    @Override
    public void setLogLevel(@Nullable String logger, @Nullable LogLevel level) {
        // Logback has every level but FATAL.
        log.logger(Objects.requireNonNullElse(logger, ROOT_LOGGER_NAME))
                .setLevel(level == null ? null : Level.toLevel(level.name(), Level.ERROR));
    }
}
