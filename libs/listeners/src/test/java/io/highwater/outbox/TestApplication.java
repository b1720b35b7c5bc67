package io.highwater.outbox;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;

/// An application with nothing in it but the listeners.
@SpringBootConfiguration
@EnableAutoConfiguration
public class TestApplication {
    static {
        // The pool takes up a changed time-out only with its housekeeping, by default after up to 30 s.
        System.setProperty("com.zaxxer.hikari.housekeeping.periodMs", "200");
    }
}
