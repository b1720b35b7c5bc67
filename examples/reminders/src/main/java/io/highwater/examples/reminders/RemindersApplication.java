package io.highwater.examples.reminders;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/// Needs `spring.datasource.*`, and a relay for that database.
@SpringBootApplication
public class RemindersApplication {
    public static void main(String[] arguments) {
        SpringApplication.run(RemindersApplication.class, arguments);
    }
}
