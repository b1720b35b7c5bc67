package io.highwater.outbox;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;

/// An application with nothing in it but the outbox.
@SpringBootConfiguration
@EnableAutoConfiguration
public class TestApplication {}
