package io.highwater.build.summary;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// Lists the tests tagged `full` that a build has left out. No report contains them, so this class reads the sources.
final class FullTier {
    /// Matches the tag, which applies to the file's class if it is not indented, and otherwise to the next method.
    private static final Pattern TAG =
            Pattern.compile("(?ms)^@Tag\\(\"full\"\\)|^ +@Tag\\(\"full\"\\).*?(?:void|\\w>) (\\w+)\\(");

    private FullTier() {}

    /// Returns one line per module with tests that did not run, or an empty string if there are none.
    static String left(Path checkout, List<TestCase> reported) throws IOException {
        var lines = new StringBuilder();
        for (Path module : Modules.in(checkout)) {
            var ofModule = reported.stream()
                    .filter(test -> test.module().equals(module))
                    .toList();
            var left = leftIn(module.resolve("src/test/java"), ofModule);
            if (!left.isEmpty()) {
                lines.append("  %s: %s%n".formatted(checkout.relativize(module), String.join(", ", left)));
            }
        }
        return lines.isEmpty() ? "" : "Left to the full tier (mvn verify -Pfull):%n%s".formatted(lines);
    }

    private static List<String> leftIn(Path sources, List<TestCase> reported) throws IOException {
        var left = new ArrayList<String>();
        for (Path file : javaFiles(sources)) {
            String name = file.getFileName().toString().replace(".java", "");
            var methods = reported.stream()
                    .filter(test -> test.className().equals(name))
                    .map(TestCase::method)
                    .toList();
            boolean isLeft = TAG.matcher(Files.readString(file))
                    .results()
                    .anyMatch(tag -> tag.group(1) == null ? methods.isEmpty() : !methods.contains(tag.group(1)));
            if (isLeft) {
                left.add(methods.isEmpty() ? name : name + " (in part)");
            }
        }
        return left.stream().sorted().toList();
    }

    private static List<Path> javaFiles(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (var files = Files.walk(folder)) {
            return files.filter(file -> file.toString().endsWith(".java")).toList();
        }
    }
}
