package io.highwater.build.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LinksTest {
    private static final Path DOCS = Page.ROOT.resolve("docs");

    @Test
    void everyLinkLeadsToAFileAndEveryAnchorToAHeading() throws IOException {
        var broken = Page.all().stream()
                .flatMap(page ->
                        page.links().stream().filter(link -> !works(page, link)).map(link -> page + ": " + link));

        assertThat(broken).as("broken links").isEmpty();
    }

    @Test
    void everyPageOfTheManualIsInAnIndex() throws IOException {
        var listed = Stream.of("README.md", "adr/README.md")
                .map(index -> Page.read(DOCS.resolve(index)))
                .flatMap(index -> index.links().stream().map(index::target))
                .toList();

        var missing = Page.all().stream()
                .filter(page -> page.file().startsWith(DOCS) && !page.file().equals(DOCS.resolve("README.md")))
                .filter(page -> !listed.contains(page.file()));

        assertThat(missing)
                .as("pages that neither docs/README.md nor docs/adr/README.md names")
                .isEmpty();
    }

    private static boolean works(Page page, String link) {
        Path target = page.target(link);
        int hash = link.indexOf('#');
        if (hash < 0 || !target.toString().endsWith(".md")) {
            return Files.exists(target);
        }
        return Files.exists(target) && Page.read(target).anchors().contains(link.substring(hash + 1));
    }
}
