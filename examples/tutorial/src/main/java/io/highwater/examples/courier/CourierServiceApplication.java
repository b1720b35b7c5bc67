package io.highwater.examples.courier;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/// Starts the courier service.
@SpringBootApplication
public class CourierServiceApplication {
    public static void main(String[] args) {
        SpringApplication.run(CourierServiceApplication.class, args);
    }
}
