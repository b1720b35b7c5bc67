package io.highwater.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.PatternLayout;
import ch.qos.logback.classic.spi.LoggingEvent;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.slf4j.event.KeyValuePair;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.support.PropertiesLoaderUtils;

class LogPatternTest {
    private final LoggerContext context = new LoggerContext();

    @Test
    void aCustomerCannotForgeALine() throws IOException {
        var line = log("refused: a\nb", null, new KeyValuePair("reason", "x\r\n12:00 ERROR forged \u001b[31m"));

        assertThat(line)
                .endsWith("Orders refused: a?b reason=\"x??12:00 ERROR forged ?[31m\"" + System.lineSeparator());
    }

    @Test
    void norInTheMessageOfAnException() throws IOException {
        var cause = new IllegalStateException("y\n12:00 ERROR forged");
        var line = log("refused", new IllegalArgumentException("x\r\n12:00 ERROR forged \u001b[31m", cause));

        assertThat(line.lines())
                .contains("java.lang.IllegalArgumentException: x?12:00 ERROR forged ?[31m")
                .contains("Caused by: java.lang.IllegalStateException: y?12:00 ERROR forged")
                .anyMatch(frame -> frame.startsWith("\tat " + LogPatternTest.class.getName()))
                .noneMatch(forged -> forged.startsWith("12:00 ERROR"));
    }

    private String log(String message, @Nullable Throwable thrown, KeyValuePair... pairs) throws IOException {
        var layout = new PatternLayout();
        layout.setContext(context);
        layout.setPattern(PropertiesLoaderUtils.loadProperties(new ClassPathResource("highwater-service.properties"))
                .getProperty("logging.pattern.console"));
        layout.start();
        var event = new LoggingEvent("", context.getLogger("Orders"), Level.INFO, message, thrown, new Object[0]);
        event.setMDCPropertyMap(Map.of());
        event.setKeyValuePairs(List.of(pairs));
        return layout.doLayout(event);
    }
}
