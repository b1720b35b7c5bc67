package io.highwater.build.summary;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/// Counts the tests tagged `full` that a build has left out. No report contains them, so it reads the sources.
///
/// @param classes test classes that did not run at all
/// @param methods test methods of other classes
record FullTier(int classes, int methods) {
    static final FullTier NONE = new FullTier(0, 0);

    private static final Pattern TAGGED_CLASS = Pattern.compile("(?m)^@(Arch)?Tag\\(\"full\"\\)");
    private static final Pattern TAGGED_METHOD =
            Pattern.compile("(?ms)^ +@Tag\\(\"full\"\\).*?(?:void|\\w>) (\\w+)\\(");

    /// @param sources a module's folder of test sources, which need not exist
    static FullTier left(Path sources, List<TestCase> reported) {
        if (!Files.isDirectory(sources)) {
            return NONE;
        }
        try (var files = Files.walk(sources)) {
            var left = NONE;
            for (Path file : files.filter(it -> it.toString().endsWith(".java")).toList()) {
                left = left.plus(leftIn(file, reported));
            }
            return left;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    FullTier plus(FullTier other) {
        return new FullTier(classes + other.classes, methods + other.methods);
    }

    private static FullTier leftIn(Path file, List<TestCase> reported) throws IOException {
        String name = file.getFileName().toString().replace(".java", "");
        String source = Files.readString(file);
        // The tests of an abstract class are reported under the names of its subclasses.
        boolean isAbstract = source.contains("abstract class " + name);
        var ran = reported.stream()
                .filter(test -> isAbstract || test.className().equals(name))
                .map(TestCase::method)
                .toList();
        if (TAGGED_CLASS.matcher(source).find()) {
            return ran.isEmpty() ? new FullTier(1, 0) : NONE;
        }
        long methods = TAGGED_METHOD
                .matcher(source)
                .results()
                .filter(tag -> !ran.contains(tag.group(1)))
                .count();
        return new FullTier(0, Math.toIntExact(methods));
    }
}
