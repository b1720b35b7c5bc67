package io.highwater.runner.generator;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.runner.PlatformException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/// The files that a generator rewrites at each run. A list of checksums shows which were edited or added by hand, and
/// those are neither overwritten nor deleted.
record GeneratedFiles(Path folder) {
    private static final String HEADER =
            "# The checksums of what './highwater new deployment' has written. Keep this file in git.\n";

    boolean exist() {
        return Files.exists(list());
    }

    /// Makes `wanted` the generated files. A file that was changed by hand stays, as long as its template is the same.
    ///
    /// @param others further new files, which are not listed
    /// @return the files that were written or deleted
    /// @throws PlatformException before any file is written, if a changed file would have to be replaced or deleted
    List<Path> replaceWith(Map<Path, String> wanted, Map<Path, String> others) throws IOException {
        Map<Path, String> earlier = checksums();
        var due = new TreeSet<Path>();
        var conflicts = new TreeSet<Path>();
        for (Path file : Stream.concat(wanted.keySet().stream(), earlier.keySet().stream())
                .toList()) {
            String present = Files.exists(file) ? checksum(FileChanges.read(file)) : null;
            String next = wanted.containsKey(file) ? checksum(wanted.get(file)) : null;
            if (Objects.equals(present, next)) {
                continue;
            }
            if (present == null || present.equals(earlier.get(file))) {
                due.add(file);
            } else if (!Objects.equals(next, earlier.get(file))) {
                conflicts.add(file);
            }
        }
        if (!conflicts.isEmpty()) {
            throw new PlatformException(
                    "these files have changes by hand. Move those to an overlay, delete the files, and"
                            + " run './highwater new deployment':"
                            + conflicts.stream().map(file -> "\n  " + file).collect(Collectors.joining()));
        }
        var changes = new FileChanges(folder);
        changes.create(others);
        due.stream()
                .filter(wanted::containsKey)
                .forEach(file -> changes.replace(file, Objects.requireNonNull(wanted.get(file))));
        changes.replace(
                list(),
                wanted.entrySet().stream()
                        .map(file -> checksum(file.getValue()) + " " + folder.relativize(file.getKey()) + "\n")
                        .collect(Collectors.joining("", HEADER, "")));
        changes.write();
        for (Path file : due) {
            if (!wanted.containsKey(file)) {
                Files.delete(file);
            }
        }
        due.addAll(others.keySet());
        return List.copyOf(due);
    }

    private Map<Path, String> checksums() throws IOException {
        var checksums = new HashMap<Path, String>();
        Pattern.compile("(?m)^(\\p{XDigit}{8}) (\\S+)")
                .matcher(exist() ? FileChanges.read(list()) : "")
                .results()
                .forEach(line -> checksums.put(folder.resolve(line.group(2)).normalize(), line.group(1)));
        checksums.keySet().removeIf(file -> !file.startsWith(folder));
        return checksums;
    }

    /// Ignores the line endings, which git may convert.
    private static String checksum(String text) {
        var sum = new CRC32();
        sum.update(text.replace("\r\n", "\n").getBytes(UTF_8));
        return HexFormat.of().toHexDigits((int) sum.getValue());
    }

    private Path list() {
        return folder.resolve("generated.txt");
    }
}
