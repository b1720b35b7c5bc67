package io.highwater.outbox;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;

/// A service that contains only the starter.
@SpringBootConfiguration
@EnableAutoConfiguration
public class TestApplication {}
