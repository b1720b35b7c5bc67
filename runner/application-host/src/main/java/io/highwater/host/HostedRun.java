package io.highwater.host;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringApplicationHook;
import org.springframework.boot.SpringApplicationRunListener;
import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.boot.env.DefaultPropertiesPropertySource;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.SimpleCommandLinePropertySource;
import org.springframework.core.io.DefaultResourceLoader;

/// Adapts the `SpringApplication` that a `main` method runs to a shared JVM.
///
/// @param closingFile the application is closed when this file appears, and the others run on
record HostedRun(ClassLoader classes, ApplicationLog log, List<String> arguments, Path closingFile, Runnable onReady)
        implements SpringApplicationHook, SpringApplicationRunListener {
    private static final Duration POLL = Duration.ofMillis(250);

    @Override
    public SpringApplicationRunListener getRunListener(SpringApplication application) {
        if (application.getResourceLoader() == null) {
            application.setResourceLoader(new DefaultResourceLoader(classes));
        }
        // Spring Boot's shutdown hook is one thread. With one each, contexts close in parallel and use their own logs.
        application.setRegisterShutdownHook(false);
        application.addListeners(new Settings(arguments));
        return this;
    }

    @Override
    public void contextPrepared(ConfigurableApplicationContext context) {
        context.registerShutdownHook();
        context.getBeanFactory().registerSingleton("logbackMetrics", log.metrics());
    }

    @Override
    public void ready(ConfigurableApplicationContext context, @Nullable Duration timeTaken) {
        Thread.ofPlatform().name("closer").daemon().start(() -> {
            while (!Files.exists(closingFile)) {
                LockSupport.parkNanos(POLL.toNanos());
            }
            context.close();
        });
        onReady.run();
    }

    /// Adds the arguments as a property source, because a `main` method need not pass them on. They specify the
    /// port and the secrets file, so this runs before Spring Boot reads any configuration file.
    @Order(Ordered.HIGHEST_PRECEDENCE)
    private record Settings(List<String> arguments)
            implements ApplicationListener<ApplicationEnvironmentPreparedEvent> {
        @Override
        public void onApplicationEvent(ApplicationEnvironmentPreparedEvent event) {
            var sources = event.getEnvironment().getPropertySources();
            sources.addFirst(new SimpleCommandLinePropertySource("applicationHost", arguments.toArray(String[]::new)));
            DefaultPropertiesPropertySource.addOrMerge(
                    Map.of("management.metrics.use-global-registry", false), sources);
        }
    }
}
