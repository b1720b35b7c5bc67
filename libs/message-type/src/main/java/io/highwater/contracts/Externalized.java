package io.highwater.contracts;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.jspecify.annotations.NullMarked;

/// Marks an application event that is also appended to the outbox, in the transaction that publishes it. Spring Data
/// publishes an aggregate's registered events when its repository saves or deletes it.
///
/// Without a [MessageType], the message type is the simple class name followed by `.v1`.
@Documented
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@NullMarked
public @interface Externalized {
    /// The destination topic, which may contain `${…}` placeholders.
    String topic();

    /// A SpEL expression on the event that yields the record key, such as `reader`. By default the key is the topic
    /// name, so all events stay in order.
    String key() default "";
}
