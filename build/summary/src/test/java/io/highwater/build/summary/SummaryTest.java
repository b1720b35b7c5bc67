package io.highwater.build.summary;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SummaryTest {
    private static final Instant BEGIN = Instant.parse("2026-01-01T12:00:00Z");

    @TempDir
    private Path checkout;

    @BeforeEach
    void makeModules() throws IOException {
        write("a/pom.xml", "");
        write("libs/b/pom.xml", "");
    }

    @Test
    void skippedTestsOfThisBuildAreListedByWhatTheyNeed() throws IOException {
        report("a/target/surefire-reports/TEST-1.xml", BEGIN, """
            <testcase classname="shop.CartTest"/>
            <testcase classname="shop.CartTest"><failure/></testcase>
            <testcase classname="shop.CartTest"><skipped message="not on Mondays"/></testcase>\
            """);
        report("libs/b/target/failsafe-reports/old-client/TEST-2.xml", BEGIN, """
            <testcase classname="shop.KcatIT"><skipped>TestAbortedException: needs the package kcat
                at shop.KcatIT</skipped></testcase>
            <testcase classname="shop.LoginIT"><skipped message="needs the package kcat: not on the PATH"/></testcase>\
            """);
        report("a/target/failsafe-reports/TEST-3.xml", BEGIN.minusSeconds(1), """
            <testcase classname="shop.EarlierIT"><skipped/></testcase>\
            """);

        assertThat(Summary.of(Reports.read(checkout, BEGIN)).lines())
                .containsExactly(
                        "Tests: 1 passed, 1 failed, 3 skipped",
                        "    2 skipped, needs the package kcat: KcatIT, LoginIT",
                        "    1 skipped, not on Mondays: CartTest");
    }

    @Test
    void testsOfTheFullTierAreNamedUnlessTheyRan() throws IOException {
        String whole = "@Tag(\"full\")\nclass Any {}";
        String part = "class Any {\n    @Tag(\"full\")\n    @Test\n    void slow(int seed) {}\n}";
        write("a/src/test/java/shop/ChaosIT.java", whole);
        write("a/src/test/java/shop/CartIT.java", part);
        write("a/src/test/java/shop/StockIT.java", part);
        write("a/src/test/java/shop/Shop.java", "class Shop {}");
        write("libs/b/src/test/java/shop/ChaosIT.java", whole);
        report("a/target/failsafe-reports/TEST-1.xml", BEGIN, """
            <testcase classname="shop.ChaosIT" name="kills"/>
            <testcase classname="shop.CartIT" name="quick"/>
            <testcase classname="shop.StockIT" name="slow(int)[1]"/>\
            """);

        assertThat(FullTier.left(checkout, Reports.read(checkout, BEGIN)).lines())
                .containsExactly(
                        "Left to the full tier (mvn verify -Pfull):", "  a: CartIT (in part)", "  libs/b: ChaosIT");
    }

    @Test
    void withNothingLeftTheFullTierIsNotMentioned() throws IOException {
        assertThat(FullTier.left(checkout, Reports.read(checkout, BEGIN))).isEmpty();
    }

    private void report(String name, Instant written, String tests) throws IOException {
        Files.setLastModifiedTime(write(name, "<testsuite>" + tests + "</testsuite>"), FileTime.from(written));
    }

    private Path write(String name, String text) throws IOException {
        Path file = checkout.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }
}
