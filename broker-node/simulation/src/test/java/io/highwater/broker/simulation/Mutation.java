package io.highwater.broker.simulation;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.DiagnosticCollector;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/// A bug injected into production code: the class is recompiled from changed source and runs in its own class loader.
///
/// @param lesson description of the bug
/// @param file source file, relative to the root of the broker's modules
/// @param original the correct code, which must occur exactly once in the file
/// @param mutant the faulty code
/// @param seed a seed that exposes the bug; if the broker's timing changes, a later seed must expose it
record Mutation(String lesson, String file, String original, String mutant, long seed) {
    private static final String OURS = "io.highwater.";
    private static final Path MODULES =
            Path.of(System.getProperty("modules", "..")).toAbsolutePath().normalize();

    /// Runs seeds with [Simulation#run] until one fails. Returns the number of seeds tried, or -1 if none failed.
    int seedsUntilFound(int limit) {
        var world = new World(compile());
        try {
            var search = world.loadClass(Simulation.class.getPackageName() + ".Explore")
                    .getMethod("firstViolation", long.class, int.class);
            return (int) search.invoke(null, seed, limit);
        } catch (InvocationTargetException e) {
            throw new IllegalStateException(lesson, e.getCause());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(lesson, e);
        }
    }

    private Map<String, byte[]> compile() {
        String source;
        try {
            source = Files.readString(MODULES.resolve(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        int at = source.indexOf(original);
        if (at < 0 || source.indexOf(original, at + 1) >= 0) {
            throw new IllegalStateException("the code has changed, change the mutation as well: %s must be in %s once"
                    .formatted(original, file));
        }
        return Compiled.of(file, source.replace(original, mutant));
    }

    /// Holds the compiled classes in memory.
    private static final class Compiled extends ForwardingJavaFileManager<JavaFileManager> {
        private final Map<String, ByteArrayOutputStream> classes = new HashMap<>();

        private Compiled(StandardJavaFileManager files) {
            super(files);
        }

        static Map<String, byte[]> of(String file, String source) {
            JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
            var problems = new DiagnosticCollector<JavaFileObject>();
            var unit = new SimpleJavaFileObject(URI.create("string:///" + file), JavaFileObject.Kind.SOURCE) {
                @Override
                public CharSequence getCharContent(boolean ignoreEncodingErrors) {
                    return source;
                }
            };
            var options = List.of("-proc:none", "-nowarn", "-Xlint:none", "-classpath", classPath());
            try (var output = new Compiled(compiler.getStandardFileManager(problems, null, null))) {
                if (!compiler.getTask(null, output, problems, options, null, List.of(unit))
                        .call()) {
                    throw new IllegalStateException("a mutation does not compile: " + problems.getDiagnostics());
                }
                return output.classes.entrySet().stream()
                        .collect(Collectors.toMap(
                                Map.Entry::getKey, entry -> entry.getValue().toByteArray()));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        /// Builds the class path from the locations of loaded classes, so that it works with any test runner.
        private static String classPath() {
            return Stream.of(
                            io.highwater.broker.settings.Settings.class,
                            io.highwater.broker.protocol.ErrorCode.class,
                            io.highwater.broker.log.PartitionLog.class,
                            io.highwater.broker.core.controller.Controller.class,
                            io.highwater.broker.server.BrokerNode.class,
                            io.netty.buffer.ByteBuf.class,
                            io.netty.util.ReferenceCounted.class,
                            io.netty.channel.Channel.class,
                            org.slf4j.Logger.class,
                            org.jspecify.annotations.Nullable.class)
                    .map(Compiled::origin)
                    .collect(Collectors.joining(java.io.File.pathSeparator));
        }

        private static String origin(Class<?> type) {
            try {
                return Path.of(type.getProtectionDomain()
                                .getCodeSource()
                                .getLocation()
                                .toURI())
                        .toString();
            } catch (URISyntaxException e) {
                throw new IllegalStateException(e);
            }
        }

        @Override
        public JavaFileObject getJavaFileForOutput(
                Location location, String className, JavaFileObject.Kind kind, FileObject sibling) {
            return new SimpleJavaFileObject(URI.create("memory:///" + className), kind) {
                @Override
                public OutputStream openOutputStream() {
                    var bytes = new ByteArrayOutputStream();
                    classes.put(className, bytes);
                    return bytes;
                }
            };
        }
    }

    /// Reloads Highwater's classes, substituting the mutated ones. Libraries are shared.
    private static final class World extends ClassLoader {
        private final Map<String, byte[]> mutated;

        World(Map<String, byte[]> mutated) {
            super(Mutation.class.getClassLoader());
            this.mutated = mutated;
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (!name.startsWith(OURS)) {
                return super.loadClass(name, resolve);
            }
            synchronized (getClassLoadingLock(name)) {
                Class<?> known = findLoadedClass(name);
                if (known != null) {
                    return known;
                }
                byte[] bytes = mutated.getOrDefault(name, new byte[0]);
                if (bytes.length == 0) {
                    bytes = original(name);
                }
                return defineClass(name, bytes, 0, bytes.length);
            }
        }

        private byte[] original(String name) throws ClassNotFoundException {
            try (InputStream in = getParent().getResourceAsStream(name.replace('.', '/') + ".class")) {
                if (in == null) {
                    throw new ClassNotFoundException(name);
                }
                return in.readAllBytes();
            } catch (IOException e) {
                throw new ClassNotFoundException(name, e);
            }
        }
    }
}
