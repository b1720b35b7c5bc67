package io.highwater.host;

import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.apache.catalina.webresources.TomcatURLStreamHandlerFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.core.NestedExceptionUtils;

/// Starts the applications named in its arguments. If one fails to start, the JVM exits with code 1.
/// An application is closed when the file `NAME.apart` appears in the working directory.
///
/// ```
/// java -cp application-host.jar:a.jar:b.jar io.highwater.host.ApplicationHost \
///     a.jar logs/a.log --server.port=8081 \
///     b.jar logs/b.log --server.port=8082
/// ```
public final class ApplicationHost {

    private static volatile boolean stopping;

    private ApplicationHost() {}

    /// @param arguments each application's jar, log file and own arguments, which begin with `--`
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
        // The preinitializer runs once per JVM, and would use the first application's class loader for all.
        System.setProperty("spring.backgroundpreinitializer.ignore", "true");
        // A JVM allows only one URL stream handler factory, and only WAR files need Tomcat's.
        TomcatURLStreamHandlerFactory.disable();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> stopping = true));
        for (Application application : applications) {
            if (stopping) {
                return;
            }
            // Start sequentially: the static state of libraries is not safe for concurrent startups.
            var started = new CountDownLatch(1);
            Thread.ofPlatform().name("main").start(() -> run(application, started));
            started.await();
        }
    }

    private static void run(Application application, CountDownLatch started) {
        try {
            application.run(started::countDown);
            if (started.getCount() > 0) {
                throw new IllegalStateException("its main method has returned without starting a SpringApplication");
            }
        } catch (Throwable e) {
            // A shutdown signal also aborts startup with an exception, which is not reported.
            if (!stopping) {
                fail("""
                    %1$s cannot start, so all end: %2$s; see %3$s
                    If it starts in a JVM of its own, leave out --light, or run it yourself with --without %1$s\
                    """.formatted(
                                application.name(), NestedExceptionUtils.getMostSpecificCause(e), application.log()));
            }
        } finally {
            started.countDown();
        }
    }

    private static void fail(@Nullable String reason) {
        System.err.println(reason);
        System.exit(1);
    }
}
