package io.highwater.build.testnames;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.maven.surefire.api.testset.ResolvedTest;
import org.apache.maven.surefire.api.testset.TestListResolver;

/// The tests of a build before they are compiled. Names are matched by Surefire's own rules.
@SuppressWarnings("deprecation") // ResolvedTest is what TestListResolver returns
final class TestSources {
    /// `-Dtest=None` leaves the unit tests out of a run of integration tests.
    private static final String NO_TEST = "None";

    private static final Pattern TEST =
            Pattern.compile("(?s)@(?:Arch|Parameterized|Repeated)?Test(?:Factory|Template)?\\b"
                    + ".*?(?:void|\\w>+|ArchRule)\\s+(\\w+)(?:\\(| =)");
    private static final Pattern NESTED = Pattern.compile("(?s)@Nested\\b.*?\\bclass (\\w+)");

    private final List<Source> sources;

    private TestSources(List<Source> sources) {
        this.sources = sources;
    }

    /// @param folders the roots of packages; they need not exist
    static TestSources in(List<Path> folders) throws IOException {
        var sources = new ArrayList<Source>();
        for (Path folder : folders) {
            if (Files.isDirectory(folder)) {
                try (var files = Files.walk(folder)) {
                    files.filter(file -> file.toString().endsWith(".java"))
                            .forEach(file -> sources.add(new Source(folder, file)));
                }
            }
        }
        return new TestSources(sources);
    }

    /// Those of the names that select no test.
    ///
    /// @throws IllegalArgumentException if Surefire cannot read the names
    List<String> unknown(String names) throws IOException {
        var unknown = new ArrayList<String>();
        if (!names.equalsIgnoreCase(NO_TEST)) {
            for (ResolvedTest name : new TestListResolver(names).getIncludedPatterns()) {
                if (!has(name)) {
                    unknown.add(name.toString().replaceFirst("^\\*\\*/", ""));
                }
            }
        }
        return unknown;
    }

    private boolean has(ResolvedTest name) throws IOException {
        for (Source source : sources) {
            if (source.has(name)) {
                return true;
            }
        }
        return false;
    }

    private record Source(Path folder, Path file) {
        boolean has(ResolvedTest name) throws IOException {
            String text = Files.readString(file);
            String outer = folder.relativize(file)
                    .toString()
                    .replace(File.separatorChar, '/')
                    .replaceFirst("\\.java$", "");
            return Stream.concat(Stream.of(outer), declared(NESTED, text).map(nested -> outer + "$" + nested))
                    .map(className -> className + ".class")
                    .filter(classFile -> name.matchAsInclusive(classFile, null))
                    .anyMatch(
                            classFile -> declared(TEST, text).anyMatch(test -> name.matchAsInclusive(classFile, test)));
        }

        private static Stream<String> declared(Pattern kind, String text) {
            return kind.matcher(text).results().map(match -> match.group(1));
        }
    }
}
