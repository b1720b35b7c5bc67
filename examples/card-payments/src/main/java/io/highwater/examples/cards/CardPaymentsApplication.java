package io.highwater.examples.cards;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/// Starts the box office.
@SpringBootApplication
public class CardPaymentsApplication {
    public static void main(String[] args) {
        SpringApplication.run(CardPaymentsApplication.class, args);
    }
}
