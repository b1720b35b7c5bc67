package io.highwater.listeners;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;

/// An application that contains only the listeners' auto-configuration.
@SpringBootConfiguration
@EnableAutoConfiguration
public class TestApplication {
    static {
        // The pool applies a changed timeout only in its housekeeping, by default after up to 30 s.
        System.setProperty("com.zaxxer.hikari.housekeeping.periodMs", "200");
    }
}
