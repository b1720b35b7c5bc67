package io.highwater.build.api;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.lang.classfile.attribute.InnerClassInfo;
import java.lang.classfile.attribute.InnerClassesAttribute;
import java.lang.classfile.attribute.NestMembersAttribute;
import java.lang.classfile.constantpool.Utf8Entry;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/// The public API that `docs/compatibility.md` promises, as class files with only public and protected signatures.
///
/// @param classes class files by internal name, such as `io/highwater/outbox/Outbox`
record OfferedTypes(SortedMap<String, byte[]> classes) {
    /// The entry points of the embedded broker.
    private static final List<String> OF_THE_BROKER = List.of(
            "io/highwater/broker/server/Broker",
            "io/highwater/broker/server/Main",
            "io/highwater/broker/server/config/BrokerConfig",
            "io/highwater/broker/server/config/Settings");

    /// Modules under `broker-node` that the broker does not depend on. They may be compiling concurrently.
    private static final List<String> TOOLS = List.of("benchmarks", "compatibility", "simulation");

    private static final Pattern MODULE = Pattern.compile("<module>(.+)</module>");
    private static final Pattern NAME = Pattern.compile("io/highwater/[\\w/$]+");
    private static final ClassFile FORMAT = ClassFile.of(ClassFile.ConstantPoolSharingOption.NEW_POOL);

    /// Writes the API baseline of a release.
    ///
    /// @param arguments a built checkout of the release, and the jar to write
    static void main(String[] arguments) throws IOException {
        if (arguments.length != 2) {
            System.err.println("Usage: OfferedTypes BUILT_CHECKOUT JAR");
            System.exit(2);
        }
        try {
            Files.write(Path.of(arguments[1]), of(Path.of(arguments[0])).toJar());
        } catch (NoSuchFileException e) {
            System.err.println(
                    e.getFile() + " is missing. Name a checkout, and run mvn -Pquick -DskipTests package there.");
            System.exit(1);
        }
    }

    /// Collects the public types of the libraries and test support outside `internal` packages, [#OF_THE_BROKER],
    /// and all types that their signatures reference.
    ///
    /// @throws NoSuchFileException if a module is not built, because the baseline would not protect its types
    static OfferedTypes of(Path checkout) throws IOException {
        var all = classesBelow(checkout.resolve("libs"));
        if (Files.exists(checkout.resolve("testing"))) { // Earlier releases have this module in libs.
            all.putAll(classesBelow(checkout.resolve("testing")));
        }
        var open = new ArrayDeque<>(OF_THE_BROKER);
        all.forEach((name, type) -> {
            if (isVisible(type.flags().flagsMask()) && !name.contains("$") && !name.contains("/internal/")) {
                open.add(name);
            }
        });
        all.putAll(classesBelow(checkout.resolve("broker-node")));

        var offered = new TreeMap<String, byte[]>();
        for (var name = open.poll(); name != null; name = open.poll()) {
            var type = all.remove(name);
            if (type != null) {
                var signatures = signaturesOf(type);
                offered.put(name, signatures);
                namesIn(signatures).forEach(open::add);
            }
        }
        return new OfferedTypes(offered);
    }

    /// Returns a reproducible jar of the classes.
    byte[] toJar() throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var jar = new ZipOutputStream(bytes)) {
            for (var type : classes.entrySet()) {
                var entry = new ZipEntry(type.getKey() + ".class");
                entry.setTimeLocal(LocalDateTime.of(2026, 1, 1, 0, 0));
                jar.putNextEntry(entry);
                jar.write(type.getValue());
            }
        }
        return bytes.toByteArray();
    }

    /// Reads the compiled classes of the modules that the folder's POM lists.
    private static Map<String, ClassModel> classesBelow(Path folder) throws IOException {
        var classes = new HashMap<String, ClassModel>();
        var modules = MODULE.matcher(Files.readString(folder.resolve("pom.xml")));
        while (modules.find()) {
            var module = folder.resolve(modules.group(1));
            var output = module.resolve("target/classes/io/highwater");
            if (Files.isDirectory(module.resolve("src/main/java")) && !TOOLS.contains(modules.group(1))) {
                try (var files = Files.find(
                        output, Integer.MAX_VALUE, (file, _) -> file.toString().endsWith(".class"))) {
                    for (var file : files.toList()) {
                        var type = FORMAT.parse(file);
                        classes.put(type.thisClass().asInternalName(), type);
                    }
                }
            }
        }
        return classes;
    }

    private static byte[] signaturesOf(ClassModel type) {
        return FORMAT.transformClass(type, (copy, element) -> {
            switch (element) {
                case FieldModel field when !isVisible(field.flags().flagsMask()) -> {}
                case MethodModel method when !isVisible(method.flags().flagsMask()) -> {}
                case MethodModel method ->
                    copy.transformMethod(method, MethodTransform.dropping(CodeModel.class::isInstance));
                case NestMembersAttribute _ -> {}
                case InnerClassesAttribute nested ->
                    copy.with(InnerClassesAttribute.of(nested.classes().stream()
                            .filter(inner -> belongsTo(type, inner))
                            .toList()));
                default -> copy.with(element);
            }
        });
    }

    /// Returns whether the entry is the type itself or a visible member class, not just a class that its code uses.
    private static boolean belongsTo(ClassModel type, InnerClassInfo inner) {
        return inner.innerClass().equals(type.thisClass())
                || (isVisible(inner.flagsMask())
                        && inner.outerClass().filter(type.thisClass()::equals).isPresent());
    }

    private static boolean isVisible(int flags) {
        return (flags & (ClassFile.ACC_PUBLIC | ClassFile.ACC_PROTECTED)) != 0;
    }

    private static Stream<String> namesIn(byte[] classFile) {
        return StreamSupport.stream(FORMAT.parse(classFile).constantPool().spliterator(), false)
                .flatMap(entry ->
                        entry instanceof Utf8Entry text ? NAME.matcher(text).results() : Stream.empty())
                .map(MatchResult::group);
    }
}
