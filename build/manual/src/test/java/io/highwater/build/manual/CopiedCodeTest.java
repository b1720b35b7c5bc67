package io.highwater.build.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Checks the code that users learn from, and that they get in their own projects.
class CopiedCodeTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "order-service",
                "inventory-service",
                "payment-service",
                "saga-orchestrator",
                "notification-service",
                "service-template",
                "project-template",
                "examples"
            })
    void whatUsersCopyImportsNothingInternal(String folder) throws IOException {
        assertThat(mainFilesWith(folder, "import io\\.highwater\\.[\\w.]*\\binternal\\."))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"libs", "outbox-relay", "project-template"})
    void whatEveryProjectGetsDoesNotKnowTheShop(String folder) throws IOException {
        assertThat(mainFilesWith(folder, "orderId|OrderPlaced|orders_events|order-service|\\bshop\\b"))
                .isEmpty();
    }

    private static List<Path> mainFilesWith(String folder, String regex) throws IOException {
        var found = new ArrayList<Path>();
        var pattern = Pattern.compile(regex);
        var main = Page.ROOT.getFileSystem().getPathMatcher("glob:**/src/main/**");
        try (var files = Files.walk(Page.ROOT.resolve(folder))) {
            for (Path file :
                    files.filter(main::matches).filter(Files::isRegularFile).toList()) {
                if (pattern.matcher(Files.readString(file)).find()) {
                    found.add(file);
                }
            }
        }
        return found;
    }
}
