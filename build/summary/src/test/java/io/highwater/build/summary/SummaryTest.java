package io.highwater.build.summary;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SummaryTest {
    private static final Instant BEGIN = Instant.parse("2026-01-01T12:00:00Z");

    @TempDir
    private Path checkout;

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

        assertThat(Summary.counts(List.of(passed("a"), passed("libs/b")), 2))
                .containsExactly(
                        "Tests: 1 passed, 1 failed, 3 skipped",
                        "    2 skipped, needs the package kcat: KcatIT, LoginIT",
                        "    1 skipped, not on Mondays: CartTest");
    }

    @Test
    void testsOfTheFullTierAreCountedUnlessTheyRan() throws IOException {
        String whole = "@Tag(\"full\")\nclass Any {}";
        String part = "class Any {\n    @Tag(\"full\")\n    @Test\n    void slow(int seed) {}\n}";
        write("a/src/test/java/shop/ChaosIT.java", whole);
        write("a/src/test/java/shop/CartIT.java", part);
        write("a/src/test/java/shop/StockIT.java", part);
        write("a/src/test/java/shop/Contract.java", part.replace("class Any", "abstract class Contract"));
        write("a/src/test/java/shop/Shop.java", "class Shop {}");
        write("libs/b/src/test/java/shop/ChaosIT.java", whole);
        write("libs/b/src/test/java/shop/LayersTest.java", "@ArchTag(\"full\")\nclass Any {}");
        report("a/target/failsafe-reports/TEST-1.xml", BEGIN, """
            <testcase classname="shop.ChaosIT$Brokers" name="kills"/>
            <testcase classname="shop.CartIT" name="quick"/>
            <testcase classname="shop.StockIT" name="slow(int)[1]"/>\
            """);

        assertThat(Summary.counts(List.of(passed("a"), passed("libs/b")), 2))
                .endsWith("Left to the full tier (-Pfull): 2 test classes, and 1 test methods of others");
    }

    @Test
    void withNothingLeftTheFullTierIsNotMentioned() {
        assertThat(Summary.counts(List.of(passed("a")), 1)).containsExactly("Tests: 0 passed, 0 failed, 0 skipped");
    }

    @Test
    void modulesAfterAFailureAreCounted() {
        assertThat(Summary.counts(List.of(failed("a", "broken")), 3)).endsWith("Not built: 2 of 3 modules");
    }

    @Test
    void aModuleHasOneLineWithTheTestsThatRan() throws IOException {
        report("a/target/surefire-reports/TEST-1.xml", BEGIN, """
            <testcase classname="shop.CartTest"/>
            <testcase classname="shop.CartTest"/>
            <testcase classname="shop.CartTest"><skipped/></testcase>\
            """);

        assertThat(passed("a").line()).matches("a +ok +12 s +2 tests");
        assertThat(Summary.failures(List.of(passed("a")))).isEmpty();
    }

    @Test
    void aFailedTestIsNamedWithItsReasonAndItsFiles() throws IOException {
        report("a/target/failsafe-reports/TEST-shop.CartIT.xml", BEGIN, """
            <testcase classname="shop.CartIT" name="sums(int)[2]"><failure message="expected: 3&#10; but was: 2"/></testcase>
            <testcase classname="shop.CartIT" name=""><error type="java.lang.NullPointerException"/></testcase>\
            """);
        write("a/target/failsafe-reports/shop.CartIT-output.txt", "");

        assertThat(Summary.failures(List.of(failed("a", "There are test failures"))))
                .containsExactly(
                        "",
                        "FAILED: a",
                        "  CartIT.sums: expected: 3 but was: 2",
                        "    a/target/failsafe-reports/shop.CartIT-output.txt",
                        "  CartIT: java.lang.NullPointerException",
                        "    a/target/failsafe-reports/shop.CartIT-output.txt");
    }

    @Test
    void manyFailedTestsAreCounted() throws IOException {
        String test = "<testcase classname=\"shop.CartIT\" name=\"sums\"><error message=\"no server\"/></testcase>";
        report("a/target/failsafe-reports/TEST-shop.CartIT.xml", BEGIN, test.repeat(300));

        assertThat(Summary.failures(List.of(failed("a", "There are test failures"))))
                .hasSizeLessThan(10)
                .endsWith("  and 295 more, in CartIT");
    }

    @Test
    void aFailureOutsideOfTestsHasMavensMessage() {
        assertThat(Summary.failures(List.of(failed("a", "Compilation failure\nCart.java:[3,1] missing"))))
                .contains("FAILED: a", "  Compilation failure Cart.java:[3,1] missing");
    }

    @Test
    void aTestThatHungIsNamedByItsLogBesideOneThatFailed() throws IOException {
        report("a/target/failsafe-reports/TEST-shop.CartIT.xml", BEGIN, """
            <testcase classname="shop.CartIT" name="sums"><failure message="3"/></testcase>\
            """);
        for (String suite : List.of("shop.CartIT", "shop.StockIT", "null")) {
            Path log = write("a/target/failsafe-reports/" + suite + "-output.txt", "");
            Files.setLastModifiedTime(log, FileTime.from(BEGIN));
        }

        assertThat(Summary.failures(List.of(failed("a", "There was a timeout in the fork"))))
                .contains("  There was a timeout in the fork", "  CartIT.sums: 3")
                .filteredOn(line -> line.contains("did not finish"))
                .containsExactly("  did not finish: a/target/failsafe-reports/shop.StockIT-output.txt");
    }

    private ModuleResult passed(String module) {
        return result(module, Optional.empty());
    }

    private ModuleResult failed(String module, String message) {
        return result(module, Optional.of(message));
    }

    private ModuleResult result(String module, Optional<String> failure) {
        Path folder = checkout.resolve(module);
        var reports = new Reports(checkout, folder.resolve("target"), BEGIN);
        var tests = reports.tests();
        var left = FullTier.left(folder.resolve("src/test/java"), tests);
        return new ModuleResult(
                Path.of(module), Duration.ofSeconds(12), tests, left, reports.unfinishedLogs(), failure);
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
