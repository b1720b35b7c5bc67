package io.highwater.broker.server.logging;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LineLoggersTest {
    private static final String LOGGER = "io.example.net.Socket";

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final LineLoggers loggers =
            new LineLoggers(Map.of(LineLoggers.ROOT, LogLevel.INFO), new PrintStream(printed, true, UTF_8));

    @Test
    void theNearestLevelCounts() {
        loggers.getLogger(LOGGER);
        loggers.set("io.example", LogLevel.DEBUG);
        loggers.set("io.example.net", LogLevel.ERROR);

        assertThat(loggers.levels())
                .containsEntry(LOGGER, LogLevel.ERROR)
                .containsEntry("io.example", LogLevel.DEBUG)
                .containsEntry("root", LogLevel.INFO);

        loggers.unset("io.example.net");

        assertThat(loggers.levels()).containsEntry(LOGGER, LogLevel.DEBUG);
    }

    @Test
    void aLoggerHearsOfANewLevelAtOnce() {
        var logger = loggers.getLogger(LOGGER);

        logger.debug("too early");
        loggers.set("root", LogLevel.DEBUG);
        logger.debug("in time");
        loggers.set(LOGGER, LogLevel.OFF);
        logger.error("too late");

        assertThat(printed.toString(UTF_8)).contains("in time").doesNotContain("too early", "too late");
    }

    @Test
    void aClientCannotForgeALine() {
        loggers.getLogger(LOGGER).info("client={}", "x\r\n2026-01-01 ERROR forged \u001b[31m");

        assertThat(printed.toString(UTF_8).strip())
                .endsWith("client=x\\u000d\\u000a2026-01-01 ERROR forged \\u001b[31m");
    }

    @Test
    void norInTheMessageOfAnException() {
        loggers.getLogger(LOGGER)
                .error("failed", new IllegalStateException("x", new IllegalArgumentException("y\nforged")));

        assertThat(printed.toString(UTF_8).lines())
                .contains("Caused by: java.lang.IllegalArgumentException: y\\u000aforged")
                .anyMatch(line -> line.startsWith("\tat " + LineLoggersTest.class.getName()));
    }

    @Test
    void onlyWhatIsThereHasALevel() {
        loggers.getLogger(LOGGER);

        assertThat(loggers.has("root")).isTrue();
        assertThat(loggers.has("io.example.net")).isTrue();
        assertThat(loggers.has(LOGGER)).isTrue();
        assertThat(loggers.has("io.exam")).isFalse();
        assertThat(loggers.has("")).isFalse();
    }
}
