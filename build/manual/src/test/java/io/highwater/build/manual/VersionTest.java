package io.highwater.build.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// Checks that the files that users copy or read use the version of the root POM.
class VersionTest {
    private final String version;

    VersionTest() throws IOException {
        version = Pattern.compile("<revision>(.*)</revision>")
                .matcher(Files.readString(Page.ROOT.resolve("pom.xml")))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    /// With another version, the example would test libraries from the local repository.
    @Test
    void theExampleWithoutOurParentUsesThisVersion() {
        assertThat(Page.ROOT.resolve("examples/tested-with-kit/pom.xml"))
                .content()
                .contains("<revision>" + version + "</revision>");
    }

    @Test
    void theChangelogHasASectionForIt() {
        assertThat(Page.ROOT.resolve("CHANGELOG.md")).content().contains("\n## " + version.replace("-SNAPSHOT", ""));
    }
}
