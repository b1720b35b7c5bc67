package io.highwater.host;

import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.io.DefaultResourceLoader;

/// A Spring Boot application. Its main class is the source of its context; its `main` method is not called.
///
/// @param jar on the JVM's class path. Its manifest names the main class and the libraries
/// @param log gets what the application would print as a process of its own
record Application(Path jar, Path log, List<String> arguments) {

    /// @throws IllegalArgumentException unless the words are `JAR LOG [--ARGUMENT]...`, any number of times
    static List<Application> parse(List<String> words) {
        var applications = new ArrayList<Application>();
        for (var rest = words; !rest.isEmpty(); ) {
            if (rest.size() < 2 || isArgument(rest.get(0)) || isArgument(rest.get(1))) {
                throw new IllegalArgumentException("expected a jar and a log file at '%s'".formatted(rest.getFirst()));
            }
            var arguments =
                    rest.stream().skip(2).takeWhile(Application::isArgument).toList();
            applications.add(new Application(Path.of(rest.get(0)), Path.of(rest.get(1)), arguments));
            rest = rest.subList(2 + arguments.size(), rest.size());
        }
        return applications;
    }

    private static boolean isArgument(String word) {
        return word.startsWith("--");
    }

    /// Takes over the calling thread: every thread that descends from it has the application's class loader and log.
    void start() throws IOException, ClassNotFoundException {
        var classes = new ClassPathView(
                ClassLoader.getSystemClassLoader(),
                jar.toUri().toURL(),
                Application.class.getProtectionDomain().getCodeSource().getLocation());
        Thread.currentThread().setContextClassLoader(classes);
        // Not a channel, which an interrupted thread would close.
        var ownLog = new ApplicationLog(new FileOutputStream(log.toFile(), true));
        LogRouter.assign(ownLog);

        Class<?> main = classes.loadClass(mainClass());
        new SpringApplicationBuilder(new DefaultResourceLoader(classes), main)
                .main(main)
                .properties("management.metrics.use-global-registry=false")
                // Spring Boot's hook is one thread for all. With a hook each they stop together, and log as themselves.
                .registerShutdownHook(false)
                .initializers(
                        ConfigurableApplicationContext::registerShutdownHook,
                        context -> context.getBeanFactory().registerSingleton("logbackMetrics", ownLog.metrics()))
                .run(arguments.toArray(String[]::new));
    }

    private String mainClass() throws IOException {
        try (var file = new JarFile(jar.toFile())) {
            return file.getManifest().getMainAttributes().getValue(Attributes.Name.MAIN_CLASS);
        }
    }
}
