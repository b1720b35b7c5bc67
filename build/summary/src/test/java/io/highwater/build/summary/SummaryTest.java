package io.highwater.build.summary;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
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
        report("libs/b/target/failsafe-reports/TEST-2.xml", BEGIN, """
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

    private void report(String name, Instant written, String tests) throws IOException {
        Path file = checkout.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, "<testsuite>" + tests + "</testsuite>");
        Files.setLastModifiedTime(file, FileTime.from(written));
    }
}
