package io.highwater.outbox;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;

/// An application that contains only the outbox.
@SpringBootConfiguration
@EnableAutoConfiguration
public class TestApplication {}
