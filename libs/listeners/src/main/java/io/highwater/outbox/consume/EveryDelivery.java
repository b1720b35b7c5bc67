package io.highwater.outbox.consume;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// A listener that wants a message each time it is delivered, also when it was handled before: it knows what it has
/// done, and answers again. Without it, the inbox passes over what was handled.
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
public @interface EveryDelivery {}
