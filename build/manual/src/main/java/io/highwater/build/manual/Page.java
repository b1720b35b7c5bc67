package io.highwater.build.manual;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.commonmark.node.Code;
import org.commonmark.node.Heading;
import org.commonmark.node.HtmlBlock;
import org.commonmark.node.HtmlInline;
import org.commonmark.node.Image;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.node.Text;
import org.commonmark.parser.Parser;

/// A parsed Markdown file, with links and anchors as on GitHub.
record Page(Path file, Node document) {
    static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();

    private static final Set<String> NOT_SOURCES = Set.of("target", "node_modules");
    private static final Pattern HTML_LINK = Pattern.compile("(?:href|src|srcset)=\"([^\"]+)\"");
    private static final Pattern ELSEWHERE = Pattern.compile("^[a-z]+:");

    static Page read(Path file) {
        try {
            return new Page(file, Parser.builder().build().parse(Files.readString(file)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Returns all pages of the repository, except those in build output and in a platform's `data` folder.
    static List<Page> all() throws IOException {
        var pages = new ArrayList<Page>();
        Files.walkFileTree(ROOT, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                String name = ROOT.relativize(folder).getFileName().toString();
                boolean skip =
                        NOT_SOURCES.contains(name) || name.startsWith(".") || folder.equals(ROOT.resolve("data"));
                return skip ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (file.toString().endsWith(".md")) {
                    pages.add(read(file));
                }
                return FileVisitResult.CONTINUE;
            }
        });
        return pages;
    }

    /// Returns the link and image destinations that point into the repository, as written.
    List<String> links() {
        return nodes().flatMap(node -> switch (node) {
                    case Link link -> Stream.of(link.getDestination());
                    case Image image -> Stream.of(image.getDestination());
                    case HtmlBlock html -> linksIn(html.getLiteral());
                    case HtmlInline html -> linksIn(html.getLiteral());
                    default -> Stream.empty();
                })
                .filter(link -> !ELSEWHERE.matcher(link).find())
                .toList();
    }

    /// Resolves a link of this page to a file or folder.
    Path target(String link) {
        String path = link.replaceFirst("#.*", "");
        return path.isEmpty() ? file : file.resolveSibling(path).normalize();
    }

    /// Returns the headings' anchors. A repeated heading gets the suffix `-1`, `-2` and so on.
    Set<String> anchors() {
        var anchors = new HashSet<String>();
        for (Node heading : nodes().filter(Heading.class::isInstance).toList()) {
            String words = text(heading)
                    .toLowerCase(Locale.ROOT)
                    .replaceAll("[^\\p{L}\\p{N}_ -]", "")
                    .replace(' ', '-');
            String anchor = words;
            for (int repeat = 1; !anchors.add(anchor); repeat++) {
                anchor = words + "-" + repeat;
            }
        }
        return anchors;
    }

    /// Returns all nodes in document order.
    Stream<Node> nodes() {
        return below(document);
    }

    @Override
    public String toString() {
        return ROOT.relativize(file).toString();
    }

    private static Stream<String> linksIn(String html) {
        return HTML_LINK.matcher(html).results().map(match -> match.group(1));
    }

    private static String text(Node parent) {
        return below(parent)
                .map(node -> switch (node) {
                    case Text text -> text.getLiteral();
                    case Code code -> code.getLiteral();
                    default -> "";
                })
                .collect(Collectors.joining());
    }

    private static Stream<Node> below(Node parent) {
        return Stream.iterate(parent.getFirstChild(), child -> child != null, Node::getNext)
                .flatMap(child -> Stream.concat(Stream.of(child), below(child)));
    }
}
