package io.highwater.notification.mode;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;

/// Registers a bean only in the dead letter worker: the slower process that consumes the dead letter topic and retries
/// failed deliveries until they are sent or parked.
@Documented
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@ConditionalOnProperty(name = "highwater.notification.mode", havingValue = "dead-letter-worker")
public @interface DeadLetterWorkerMode {}
