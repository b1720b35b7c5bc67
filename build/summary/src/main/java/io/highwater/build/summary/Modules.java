package io.highwater.build.summary;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/// Finds the folders that have a POM.
final class Modules {
    private static final Set<String> WITHOUT_MODULES = Set.of(".git", "data", "src", "target");

    private Modules() {}

    static SortedSet<Path> in(Path checkout) throws IOException {
        var modules = new TreeSet<Path>();
        Files.walkFileTree(checkout, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                if (Files.exists(folder.resolve("pom.xml"))) {
                    modules.add(folder);
                } else if (WITHOUT_MODULES.contains(String.valueOf(folder.getFileName()))) {
                    return FileVisitResult.SKIP_SUBTREE;
                }
                return FileVisitResult.CONTINUE;
            }
        });
        return modules;
    }
}
