package io.highwater.outbox;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;

/// A service with nothing in it but the starter.
@SpringBootConfiguration
@EnableAutoConfiguration
public class TestApplication {}
