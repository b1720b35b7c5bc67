package io.highwater.contracts;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.jspecify.annotations.NullMarked;

/// An application event that is also appended to the outbox, in the transaction that publishes it. Spring Data
/// publishes the events that an aggregate has registered when its repository saves or deletes it.
///
/// Without a [MessageType], its name on the wire is the simple name of its class and `.v1`.
@Documented
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@NullMarked
public @interface Externalized {
    /// May have `${…}` placeholders.
    String topic();

    /// A SpEL expression on the event, such as `reader`. By default the key is the topic, so all events stay in order.
    String key() default "";
}
