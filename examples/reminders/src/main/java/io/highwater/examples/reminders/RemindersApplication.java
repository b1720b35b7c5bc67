package io.highwater.examples.reminders;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/// Starts the application. Requires `spring.datasource.*`, and a relay for that database.
@SpringBootApplication
public class RemindersApplication {
    public static void main(String[] arguments) {
        SpringApplication.run(RemindersApplication.class, arguments);
    }
}
