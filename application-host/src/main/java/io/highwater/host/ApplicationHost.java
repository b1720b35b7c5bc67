package io.highwater.host;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.apache.catalina.webresources.TomcatURLStreamHandlerFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.logging.LoggingSystem;

/// Starts the applications that its arguments name. If one cannot start, the JVM ends with exit code 1.
///
/// ```
/// java -cp application-host.jar:a.jar:b.jar io.highwater.host.ApplicationHost \
///     a.jar logs/a.log --server.port=8081 \
///     b.jar logs/b.log --server.port=8082
/// ```
public final class ApplicationHost {
    /// An application that takes longer may wait for its database, and must not keep the others from starting.
    private static final Duration TURN = Duration.ofMillis(Long.getLong("turn", 15000));

    private ApplicationHost() {}

    /// @param arguments for each application its jar, its log file, and its own arguments, which begin with `--`
    public static void main(String[] arguments) throws InterruptedException {
        List<Application> applications;
        try {
            applications = Application.parse(List.of(arguments));
        } catch (IllegalArgumentException e) {
            fail(e.getMessage());
            return;
        }
        LogRouter.install();
        System.setProperty(LoggingSystem.SYSTEM_PROPERTY, HostedLoggingSystem.class.getName());
        // A JVM has room for one such factory, and only WAR files need it.
        TomcatURLStreamHandlerFactory.disable();
        for (Application application : applications) {
            Thread.ofPlatform().name("main").start(() -> start(application)).join(TURN);
        }
    }

    private static void start(Application application) {
        try {
            application.start();
        } catch (IOException | ClassNotFoundException | RuntimeException | LinkageError e) {
            fail("an application cannot start, so all end: %s; see %s".formatted(e, application.log()));
        }
    }

    private static void fail(@Nullable String reason) {
        System.err.println(reason);
        System.exit(1);
    }
}
