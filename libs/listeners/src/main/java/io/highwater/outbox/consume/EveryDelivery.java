package io.highwater.outbox.consume;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Disables inbox deduplication for a listener, so that it also receives messages that it has already handled, for
/// example to repeat its reply. The handler must be idempotent.
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
public @interface EveryDelivery {}
