package io.highwater.build.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.commonmark.node.FencedCodeBlock;
import org.junit.jupiter.api.Test;

/// Checks that a code block that names a file after its language, such as `java examples/Foo.java`, is an excerpt of
/// that file. The path is relative to the repository root. A line `…` stands for omitted lines.
class ExcerptsTest {
    @Test
    void everyExcerptIsInItsFile() throws IOException {
        for (Page page : Page.all()) {
            for (FencedCodeBlock block :
                    blocks(page).filter(ExcerptsTest::isExcerpt).toList()) {
                check(page, block);
            }
        }
    }

    @Test
    void allCodeOfTheTutorialIsAnExcerpt() {
        var free = blocks(Page.read(Page.ROOT.resolve("docs/tutorial.md"))).filter(block -> !isExcerpt(block));

        assertThat(free).extracting(FencedCodeBlock::getInfo).containsOnly("sh", "mermaid");
    }

    private static void check(Page page, FencedCodeBlock block) throws IOException {
        String file = block.getInfo().split(" ", 2)[1];
        assertThat(Page.ROOT.resolve(file)).as("an excerpt in %s", page).isRegularFile();
        List<String> rest = lines(Files.readString(Page.ROOT.resolve(file)));
        for (String piece : block.getLiteral().split("(?m)^ *…\n", -1)) {
            List<String> wanted = lines(piece);
            int start = Collections.indexOfSubList(rest, wanted);
            assertThat(start)
                    .withFailMessage("%s shows lines that %s does not have:%n%s", page, file, piece)
                    .isNotNegative();
            rest = rest.subList(start + wanted.size(), rest.size());
        }
    }

    private static Stream<FencedCodeBlock> blocks(Page page) {
        return page.nodes().filter(FencedCodeBlock.class::isInstance).map(FencedCodeBlock.class::cast);
    }

    private static boolean isExcerpt(FencedCodeBlock block) {
        return block.getInfo().contains(" ");
    }

    /// Returns the non-empty lines without indentation.
    private static List<String> lines(String code) {
        return code.lines().map(String::strip).filter(line -> !line.isEmpty()).toList();
    }
}
