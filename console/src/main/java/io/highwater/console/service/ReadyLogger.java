package io.highwater.console.service;

import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/// Logs a greeting once every service has been healthy, because `docker compose up` does not report that.
@Component
@ConditionalOnProperty("highwater.console.greeting")
final class ReadyLogger {
    private static final Logger LOG = LoggerFactory.getLogger(ReadyLogger.class);
    private static final Duration BETWEEN_CHECKS = Duration.ofSeconds(1);

    private final HealthChecks health;
    private final String text;

    ReadyLogger(HealthChecks health, @Value("${highwater.console.greeting}") String text) {
        this.health = health;
        this.text = text;
    }

    @EventListener(ApplicationReadyEvent.class)
    void start() {
        Thread.ofPlatform().name("greeting").daemon().start(this::greet);
    }

    private void greet() {
        try {
            for (String process : health.processes()) {
                while (!health.isUp(process)) {
                    Thread.sleep(BETWEEN_CHECKS);
                }
            }
            text.lines().forEach(LOG::info);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
