package io.highwater.examples.loans;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/// Starts the application. Requires `spring.datasource.*` and `spring.kafka.bootstrap-servers`.
@SpringBootApplication
public class LoansApplication {
    public static void main(String[] arguments) {
        SpringApplication.run(LoansApplication.class, arguments);
    }
}
