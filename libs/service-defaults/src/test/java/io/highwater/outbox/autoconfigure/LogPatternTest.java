package io.highwater.outbox.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.PatternLayout;
import ch.qos.logback.classic.spi.LoggingEvent;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.slf4j.event.KeyValuePair;
import org.springframework.boot.SpringApplication;
import org.springframework.mock.env.MockEnvironment;

class LogPatternTest {
    private final LoggerContext context = new LoggerContext();
    private final MockEnvironment environment = new MockEnvironment();
    private String orderId = "01a2be5c-7d10-7c55-9d3e-52b7f0aa58c1";

    @Test
    void theMessageComesBeforeTheDetails() {
        assertThat(log("placed", null, new KeyValuePair("cents", 1)))
                .contains(" INFO  aa58c1 placed\t [0af7] [%s] Orders cents=\"1\"".formatted(orderId));
    }

    @Test
    void theShortFormatKeepsTheWholeIdOfTheOrder() {
        environment.setProperty("highwater.log.format", "short");

        assertThat(log("placed", null, new KeyValuePair("cents", 1)))
                .endsWith(" INFO  aa58c1 placed\t%s%n".formatted(orderId));
    }

    @Test
    void theIdOfAForeignMessageCannotForgeALine() {
        orderId = "a\nb";

        assertThat(log("ignored", null)).hasLineCount(1);
    }

    @Test
    void aCustomerCannotForgeALine() {
        var line = log(
                "refused: a\nb\t" + Character.toString(0x2028) + Character.toString(0x202e),
                null,
                new KeyValuePair("reason", "x\r\n12:00 ERROR forged \u001b[31m"));

        assertThat(line).hasLineCount(1).contains("refused: a b???\t", "Orders reason=\"x??12:00 ERROR forged ?[31m\"");
    }

    @Test
    void norInTheMessageOfAnException() {
        var cause = new IllegalStateException("y\n\tz\n12:00 ERROR forged");
        var line = log("refused", new IllegalArgumentException("x\r\n12:00 ERROR forged \u001b[31m", cause));

        assertThat(line.lines())
                .contains("java.lang.IllegalArgumentException: x?12:00 ERROR forged ?[31m")
                .contains("Caused by: java.lang.IllegalStateException: y?\tz?12:00 ERROR forged")
                .anyMatch(frame -> frame.startsWith("\tat " + LogPatternTest.class.getName()))
                .noneMatch(forged -> forged.startsWith("12:00 ERROR"));
    }

    private String log(String message, @Nullable Throwable thrown, KeyValuePair... pairs) {
        var layout = new PatternLayout();
        layout.setContext(context);
        new ServiceDefaults().postProcessEnvironment(environment, new SpringApplication());
        layout.setPattern(environment.getProperty("logging.pattern.console"));
        layout.start();
        var event = new LoggingEvent("", context.getLogger("Orders"), Level.INFO, message, thrown, new Object[0]);
        event.setMDCPropertyMap(Map.of("correlationId", orderId, "traceId", "0af7"));
        event.setKeyValuePairs(List.of(pairs));
        return layout.doLayout(event);
    }
}
