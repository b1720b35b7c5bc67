package io.highwater.console;

import io.highwater.console.settings.ConsoleSettings;
import io.highwater.rest.RestAccessAutoConfiguration;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.EnableConfigurationProperties;

/// Starts the console. The services' access rules are excluded, because a browser sends a cookie and expects HTML.
@SpringBootApplication(proxyBeanMethods = false, exclude = RestAccessAutoConfiguration.class)
@EnableConfigurationProperties(ConsoleSettings.class)
public final class ConsoleApplication {
    private ConsoleApplication() {}

    public static void main(String[] arguments) {
        SpringApplication.run(ConsoleApplication.class, arguments);
    }
}
