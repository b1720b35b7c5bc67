package io.highwater.outbox.internal.testing;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import tools.jackson.databind.ObjectMapper;

/// Adds Spring Boot's mapper to a test slice, so that payloads are the same JSON as in production. It backs off if the
/// test declares a mapper, because Spring Boot's is primary and would replace that one.
@ConditionalOnMissingBean(ObjectMapper.class)
@ImportAutoConfiguration
final class SliceJacksonConfiguration {}
