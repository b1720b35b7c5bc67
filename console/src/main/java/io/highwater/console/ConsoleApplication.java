package io.highwater.console;

import io.highwater.console.settings.ConsoleSettings;
import io.highwater.rest.RestAccessAutoConfiguration;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.EnableConfigurationProperties;

/// Starts the console. It has its own rules of access: a browser sends a cookie, and needs a page as an answer.
@SpringBootApplication(proxyBeanMethods = false, exclude = RestAccessAutoConfiguration.class)
@EnableConfigurationProperties(ConsoleSettings.class)
public final class ConsoleApplication {
    private ConsoleApplication() {}

    public static void main(String[] arguments) {
        SpringApplication.run(ConsoleApplication.class, arguments);
    }
}
