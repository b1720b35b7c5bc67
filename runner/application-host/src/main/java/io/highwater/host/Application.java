package io.highwater.host;

import java.io.FileOutputStream;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import org.springframework.beans.BeanUtils;
import org.springframework.boot.SpringApplication;
import org.springframework.util.ReflectionUtils;

/// A hosted Spring Boot application, started through its own `main` method.
///
/// @param jar the application's jar, on the JVM's class path; its manifest names the main class and the libraries
/// @param log the file for the output that the application would print as a separate process
record Application(Path jar, Path log, List<String> arguments) {

    /// @throws IllegalArgumentException unless the arguments are repetitions of `JAR LOG [--ARGUMENT]...`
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

    /// Returns the name shown to users: that of the log file, without `.log`.
    String name() {
        return String.valueOf(log.getFileName()).replaceFirst("\\.log$", "");
    }

    /// Runs `main` on the calling thread, whose descendants inherit the application's class loader and log.
    ///
    /// @param onReady called when the application has started
    void run(Runnable onReady) throws IOException, ReflectiveOperationException {
        var classes = new ClassPathView(
                ClassLoader.getSystemClassLoader(),
                jar,
                Application.class.getProtectionDomain().getCodeSource().getLocation());
        Thread.currentThread().setContextClassLoader(classes);
        // A FileChannel would be closed when a logging thread is interrupted.
        var ownLog = new ApplicationLog(new FileOutputStream(log.toFile(), true));
        LogRouter.assign(ownLog);
        LogRouter.assign(ownLog, classes);

        Class<?> main = classes.loadClass(mainClass());
        Method method = Optional.ofNullable(ReflectionUtils.findMethod(main, "main", String[].class))
                .or(() -> Optional.ofNullable(ReflectionUtils.findMethod(main, "main")))
                .orElseThrow(() -> new NoSuchMethodException(main.getName() + ".main"));
        method.setAccessible(true);
        Object instance = Modifier.isStatic(method.getModifiers()) ? null : BeanUtils.instantiateClass(main);
        Object[] parameters =
                method.getParameterCount() == 0 ? new Object[0] : new Object[] {arguments.toArray(String[]::new)};
        SpringApplication.withHook(
                new HostedRun(classes, ownLog, arguments, Path.of(name() + ".apart"), onReady), () -> {
                    ReflectionUtils.invokeMethod(method, instance, parameters);
                });
    }

    private String mainClass() throws IOException {
        try (var file = new JarFile(jar.toFile())) {
            return file.getManifest().getMainAttributes().getValue(Attributes.Name.MAIN_CLASS);
        }
    }
}
