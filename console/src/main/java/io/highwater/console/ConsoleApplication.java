package io.highwater.console;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/// Starts the console.
@SpringBootApplication(proxyBeanMethods = false)
public final class ConsoleApplication {
    private ConsoleApplication() {}

    public static void main(String[] arguments) {
        SpringApplication.run(ConsoleApplication.class, arguments);
    }
}
